/** Exposes the runs in progress through Spring Boot Actuator endpoints and a health indicator. */
@NullMarked
package dev.braid.spring.actuate;

import org.jspecify.annotations.NullMarked;
