package dev.braid.cli.option;

import java.util.List;

/**
 * Describes the value that an option takes.
 *
 * @param label the value's name in the help, such as FILE
 * @param example a valid value for error messages, quoted for a shell
 * @param choices the words to complete if the kind is {@link Kind#CHOICE}
 */
public record ValueSpec(Kind kind, String label, String example, List<String> choices) {

    /** Determines how a shell completes the value. */
    public enum Kind {
        NONE,
        TEXT,
        CHOICE,
        FILE,
        DIRECTORY
    }

    static final ValueSpec NONE = new ValueSpec(Kind.NONE, "", "", List.of());

    static ValueSpec text(String label, String example) {
        return new ValueSpec(Kind.TEXT, label, example, List.of());
    }

    static ValueSpec choice(String label, String example, List<String> choices) {
        return new ValueSpec(Kind.CHOICE, label, example, choices);
    }

    static ValueSpec file(String example) {
        return new ValueSpec(Kind.FILE, "FILE", example, List.of());
    }

    static ValueSpec directory(String example) {
        return new ValueSpec(Kind.DIRECTORY, "DIR", example, List.of());
    }
}
