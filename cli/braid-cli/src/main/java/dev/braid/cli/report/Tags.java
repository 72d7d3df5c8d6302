package dev.braid.cli.report;

import dev.braid.cli.input.Line;
import dev.braid.cli.text.Bytes;

/** The tag before each line of an output. */
public enum Tags {
    NONE {
        @Override
        byte[] of(Line line) {
            return new byte[0];
        }
    },
    /** The input line with escaped control characters, and a tab. */
    LINE {
        @Override
        byte[] of(Line line) {
            return new Bytes(line.content().printable().latin1() + "\t").toArray();
        }
    };

    abstract byte[] of(Line line);
}
