package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** A way to run the user's command for a job: as a program with arguments, or as a shell script. Thread-safe. */
public sealed interface CommandForm permits Template, ScriptTemplate {

    /** Returns the program and its arguments. Placeholders that appear in the job's input are never expanded. */
    List<Bytes> fill(Job job, int slot);

    /** Returns one line of text that runs the same command when it is pasted into a shell. */
    String commandLine(Job job, int slot);

    /** Returns the reason why the command cannot run for this job, or an empty string if it can. */
    String problem(Job job);
}
