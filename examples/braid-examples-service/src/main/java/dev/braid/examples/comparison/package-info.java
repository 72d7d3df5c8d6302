/** Other versions of the shop's page, to be measured beside it. */
@NullMarked
package dev.braid.examples.comparison;

import org.jspecify.annotations.NullMarked;
