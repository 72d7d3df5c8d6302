package dev.braid.cli.input;

import java.io.IOException;
import java.io.InputStream;

/**
 * A stream whose producer may be killed in the middle of a record. Only the parser knows where records end, and only the stream knows
 * whether a signal was sent, so the parser asks the stream before it accepts an unterminated record.
 */
public interface EndGuard {

    /** Returns the stream's guard, or a guard that accepts every record if it has none. */
    static EndGuard of(InputStream in) {
        return in instanceof EndGuard guard ? guard : () -> {};
    }

    /**
     * Returns if the unterminated record at the end of the stream may run. May block, like a read.
     *
     * @throws TruncatedInputException if the record must not run, but the earlier ones may
     */
    void confirmLastRecord() throws IOException;
}
