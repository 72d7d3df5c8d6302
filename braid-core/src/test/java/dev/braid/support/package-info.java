/** Fixtures that are shared by tests in several packages. Other modules get some of the fixtures through the test jar. */
@NullMarked
package dev.braid.support;

import org.jspecify.annotations.NullMarked;
