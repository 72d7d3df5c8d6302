package dev.braid.cli.input;

import java.io.IOException;
import java.io.InputStream;

/**
 * A stream whose producer may be stopped by a signal. Only the parser knows where records end, and only the stream knows whether a signal
 * was sent, so the parser asks the stream before it hands anything to the consumer. All methods may block, like a read.
 */
public interface InputGuard {

    InputGuard NONE = new InputGuard() {
        @Override
        public void confirmReads() {}

        @Override
        public void confirmLastRecord() {}

        @Override
        public void confirmPlausibleLastRecord() {}
    };

    static InputGuard of(InputStream in) {
        return in instanceof InputGuard guard ? guard : NONE;
    }

    /** Returns only if everything that has been read so far may run. Checking inside every read would make {@code --pipe} 10% slower. */
    void confirmReads() throws IOException;

    /**
     * Returns only if the unterminated record at the end of the stream may run.
     *
     * @throws TruncatedInputException if the record must not run, but the earlier ones may
     */
    void confirmLastRecord() throws IOException;

    /** Like {@link #confirmLastRecord}, for a record that looks complete, although only the start of another record could prove it. */
    void confirmPlausibleLastRecord() throws IOException;
}
