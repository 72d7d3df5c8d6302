/** Adapts a run of the command to the library's views, which show each job as a task and each process as an attempt. */
@NullMarked
package dev.braid.cli.view;

import org.jspecify.annotations.NullMarked;
