/** Alternative implementations of the shop's product page, for comparison in benchmarks. */
@NullMarked
package dev.braid.examples.comparison;

import org.jspecify.annotations.NullMarked;
