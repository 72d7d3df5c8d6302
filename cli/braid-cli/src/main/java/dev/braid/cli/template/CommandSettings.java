package dev.braid.cli.template;

import dev.braid.cli.script.Expansion;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The rest of the command line, which the checks of a command need in order to judge and correct it.
 *
 * @param options all options except {@code -I}
 * @param replaceText the value of {@code -I}
 * @param lists the arguments from the first {@code :::} on
 * @param isLiteral whether {@code -q} has confirmed that shell syntax is meant literally
 * @param columns the maximum number of arguments of a job
 */
public record CommandSettings(
        List<Bytes> options, Optional<Bytes> replaceText, List<Bytes> lists, boolean isLiteral, int columns, Expansion expansion) {}
