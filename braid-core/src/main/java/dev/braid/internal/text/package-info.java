/** Text that exceptions and the views in {@code braid-view} both show. */
@NullMarked
package dev.braid.internal.text;

import org.jspecify.annotations.NullMarked;
