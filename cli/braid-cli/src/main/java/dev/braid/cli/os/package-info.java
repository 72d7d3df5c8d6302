/** System calls of Linux that the JDK does not offer, called through the C library. */
@NullMarked
package dev.braid.cli.os;

import org.jspecify.annotations.NullMarked;
