/** Computes the MD5 sums of all files in a directory tree. Start with {@link dev.braid.examples.md5.Md5All}. */
@NullMarked
package dev.braid.examples.md5;

import org.jspecify.annotations.NullMarked;
