package dev.braid.cli.template;

import dev.braid.cli.input.Line;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** A way to run the user's command for a line: as a program with arguments, or as a shell script. Safe for use by many threads. */
public sealed interface CommandForm permits Template, ScriptTemplate {

    /** Returns the program and its arguments. The content of the line is never searched for placeholders. */
    List<Bytes> fill(Line line, int slot);

    /** Returns one line of text that runs the same command when it is pasted into a shell. */
    String commandLine(Line line, int slot);

    /** Returns why the command cannot be run for a line; empty if it can. */
    String problem(Line line);

    /** Returns the ways in which the command may not do what the user expects. */
    List<String> warnings(Line line);
}
