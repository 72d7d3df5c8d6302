/** Linux system calls that the JDK does not expose, invoked through the C library. */
@NullMarked
package dev.braid.cli.os;

import org.jspecify.annotations.NullMarked;
