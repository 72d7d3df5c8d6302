package dev.braid.cli.input;

/** The line delimiter, together with the way in which the input is normalized. */
public record Separator(byte character, Mode mode) {

    public static final Separator NEWLINE = new Separator((byte) '\n', Mode.TEXT);
    public static final Separator NEWLINE_OR_CR = new Separator((byte) '\n', Mode.TEXT_WITH_CR_FALLBACK);
    public static final Separator NUL = new Separator((byte) '\0', Mode.BINARY);

    /** How the input is normalized before it is split. */
    public enum Mode {
        /** The input is left unchanged, and empty lines are kept. */
        BINARY,
        /** Like {@link #BINARY}, but empty lines are dropped and get no number. */
        RECORDS,
        /** Byte order marks and empty lines are dropped, and CRLF is converted to LF. */
        TEXT,
        /** Like {@link #TEXT}, but carriage returns end the lines if the input has no newline. */
        TEXT_WITH_CR_FALLBACK
    }

    public boolean isText() {
        return mode == Mode.TEXT || mode == Mode.TEXT_WITH_CR_FALLBACK;
    }
}
