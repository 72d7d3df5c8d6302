/** Turns the user's command and a job's input into a program call or a shell script. */
@NullMarked
package dev.braid.cli.template;

import org.jspecify.annotations.NullMarked;
