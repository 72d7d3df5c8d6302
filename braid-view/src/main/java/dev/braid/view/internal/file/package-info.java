/** File I/O for HTML reports and traces. */
@NullMarked
package dev.braid.view.internal.file;

import org.jspecify.annotations.NullMarked;
