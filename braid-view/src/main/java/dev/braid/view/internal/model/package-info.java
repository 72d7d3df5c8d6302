/** The model of runs that all views share. It records the timing, lane and outcome of each task. */
@NullMarked
package dev.braid.view.internal.model;

import org.jspecify.annotations.NullMarked;
