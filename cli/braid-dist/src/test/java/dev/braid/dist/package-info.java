/** Tests of the packages of the command. */
@NullMarked
package dev.braid.dist;

import org.jspecify.annotations.NullMarked;
