/** The web page behind HTML reports and the live dashboard. Its HTML, CSS and JavaScript sources are resources of this package. */
@NullMarked
package dev.braid.view.internal.page;

import org.jspecify.annotations.NullMarked;
