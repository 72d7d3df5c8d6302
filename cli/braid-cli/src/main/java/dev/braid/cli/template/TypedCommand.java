package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.Optional;

/**
 * The command as the user typed it.
 *
 * @param directory the directory in which jobs run, or empty for the current directory
 * @param shell the shell to use if the command turns out to be a script, or empty if it cannot be a script
 * @param sample a representative job for checks that run before any input is read, or empty if the checks need the column names
 */
public record TypedCommand(
        Template template, Optional<Template> directory, Optional<Bytes> shell, CommandSettings settings, Optional<Job> sample) {}
