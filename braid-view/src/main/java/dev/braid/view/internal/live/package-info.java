/** Serves the live dashboard to browsers. */
@NullMarked
package dev.braid.view.internal.live;

import org.jspecify.annotations.NullMarked;
