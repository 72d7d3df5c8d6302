package dev.braid.test;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Captures Braid's log messages. */
public final class LogLines {

    private LogLines() {}

    @FunctionalInterface
    public interface Block<X extends Exception> {
        void run() throws X;
    }

    /** Returns the lines that Braid logs during {@code block}. */
    public static <X extends Exception> List<String> record(Block<X> block) throws X {
        List<String> lines = new ArrayList<>();
        var handler = new Handler() {
            @Override
            public void publish(LogRecord logged) {
                lines.add(logged.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger("dev.braid");
        logger.addHandler(handler);
        try {
            block.run();
        } finally {
            logger.removeHandler(handler);
        }
        return lines;
    }
}
