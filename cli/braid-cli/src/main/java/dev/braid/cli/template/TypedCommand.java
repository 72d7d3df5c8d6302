package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.Optional;

/**
 * The command as the user has typed it.
 *
 * @param folder where the jobs run; empty for the working directory
 * @param shell runs the command if it turns out to be a script; empty if it never is one
 * @param sample a line like the ones that will be read, for checks before any input is available; empty if a header names the columns
 */
public record TypedCommand(
        Template template, Optional<Template> folder, Optional<Bytes> shell, CommandSettings settings, Optional<Job> sample) {}
