package dev.braid.cli.text;

import java.util.List;

/** The arguments that {@code braid run} was started with. */
public record Invocation(List<Bytes> arguments) {

    /** Limits the length of the command line, because a glob after {@code :::} can expand to megabytes. */
    private static final int MAX_LENGTH = 50_000;

    /** Returns the command line, quoted for a shell. If it has to be truncated, it is commented out so that pasting it runs nothing. */
    public String commandLine() {
        var line = new StringBuilder("braid run");
        for (int i = 0; i < arguments.size(); i++) {
            String word = ShellQuoter.quote(arguments.get(i));
            if (line.length() + word.length() >= MAX_LENGTH) {
                return "# the first " + i + " of " + arguments.size() + " arguments: " + line;
            }
            line.append(' ').append(word);
        }
        return line.toString();
    }
}
