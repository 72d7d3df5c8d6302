/** Tests the forms that run tasks, such as {@code map}, {@code call} and {@code race}, with their inputs and results. */
@NullMarked
package dev.braid.forms;

import org.jspecify.annotations.NullMarked;
