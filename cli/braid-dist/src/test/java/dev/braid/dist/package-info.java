/** Tests for the command's tarball and Debian package. */
@NullMarked
package dev.braid.dist;

import org.jspecify.annotations.NullMarked;
