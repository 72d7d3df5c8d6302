package dev.braid.cli.template;

import dev.braid.cli.script.Expansion;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The parts of the command line other than the user's command. They are needed to check that command and to suggest corrections.
 *
 * @param options all options except {@code -I} and a count that it overrides
 * @param replaceText the value of {@code -I}
 * @param lists the first {@code :::} and all arguments after it
 * @param isLiteral whether {@code -q} has confirmed that shell syntax is meant literally
 * @param columns the maximum number of arguments of a job
 */
public record CommandSettings(
        List<Bytes> options, Optional<Bytes> replaceText, List<Bytes> lists, boolean isLiteral, int columns, Expansion expansion) {}
