/** Warns WebFlux applications about blocked event loops and about properties that apply only to Spring MVC. */
@NullMarked
package dev.braid.spring.reactive;

import org.jspecify.annotations.NullMarked;
