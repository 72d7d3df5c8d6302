/** Annotations for JUnit 5.10 and later that run a test in virtual time, or run its tasks on the test's own thread. */
@NullMarked
package dev.braid.test.junit;

import org.jspecify.annotations.NullMarked;
