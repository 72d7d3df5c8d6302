/** MD5 sums of all files in a tree: the program of the Go blog's "Pipelines and cancellation", in its three versions. */
@NullMarked
package dev.braid.examples.md5;

import org.jspecify.annotations.NullMarked;
