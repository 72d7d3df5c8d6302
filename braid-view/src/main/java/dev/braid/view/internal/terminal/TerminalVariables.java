package dev.braid.view.internal.terminal;

import java.util.function.UnaryOperator;

/**
 * Derives the terminal's capabilities from environment variables.
 *
 * @param get returns the value of a variable, or an empty string if it is not set
 */
public record TerminalVariables(UnaryOperator<String> get) {

    /** Returns an instance that reads the environment of this process. */
    public static TerminalVariables ofProcess() {
        return new TerminalVariables(name -> {
            String value = System.getenv(name);
            return value == null ? "" : value;
        });
    }

    /** Returns whether the terminal is interactive and can redraw a line in place. */
    public boolean canRedraw() {
        return !isDumb() && !isCi();
    }

    public Style style() {
        return isDumb() || !get.apply("NO_COLOR").isEmpty() ? Style.PLAIN : Style.COLORED;
    }

    /** Returns the glyphs for the command, which always writes UTF-8, and whose JVM may run in another locale than its caller. */
    public Glyphs glyphs() {
        for (String name : new String[] {"LC_ALL", "LC_CTYPE", "LANG"}) {
            if (!get.apply(name).isEmpty()) {
                return get.apply(name).matches("(?i).*utf-?8.*") ? Glyphs.UNICODE : Glyphs.ASCII;
            }
        }
        return Glyphs.ASCII;
    }

    private boolean isDumb() {
        String terminal = get.apply("TERM");
        return terminal.isEmpty() || terminal.equals("dumb");
    }

    public boolean isCi() {
        String ci = get.apply("CI");
        return !ci.isEmpty() && !ci.equals("false") && !ci.equals("0");
    }
}
