package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** A way to run the user's command for a line: as a program with arguments, or as a shell script. Safe for use by many threads. */
public sealed interface CommandForm permits Template, ScriptTemplate {

    /** Returns the program and its arguments. The content of the line is never searched for placeholders. */
    List<Bytes> fill(Job job, int slot);

    /** Returns one line of text that runs the same command when it is pasted into a shell. */
    String commandLine(Job job, int slot);

    /** Returns why the command cannot be run for a line; empty if it can. */
    String problem(Job job);

    /** Returns the ways in which the command may not do what the user expects. */
    List<String> warnings(Job job);
}
