/** Fixtures that tests in several packages share. Other modules get some of them through the test jar. */
@NullMarked
package dev.braid.support;

import org.jspecify.annotations.NullMarked;
