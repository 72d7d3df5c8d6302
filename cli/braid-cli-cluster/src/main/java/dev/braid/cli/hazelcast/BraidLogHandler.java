package dev.braid.cli.hazelcast;

import java.text.MessageFormat;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Prints the warnings of the library, such as the loss of a member, like other messages of the command. */
final class BraidLogHandler extends Handler {

    /** A strong reference: the JDK would otherwise discard the logger with its handler. */
    private static final Logger LOGGER = Logger.getLogger("dev.braid");

    /** The library's warning about a missing secret recommends its API, so the command prints its own instead. */
    private static final Logger NO_SECRET = Logger.getLogger("dev.braid.hazelcast.secret");

    private final Consumer<String> printError;

    private BraidLogHandler(Consumer<String> printError) {
        this.printError = printError;
        setLevel(Level.WARNING);
    }

    static void install(Consumer<String> printError) {
        NO_SECRET.setLevel(Level.OFF);
        LOGGER.setUseParentHandlers(false);
        LOGGER.addHandler(new BraidLogHandler(printError));
    }

    @Override
    public void publish(LogRecord record) {
        if (isLoggable(record)) {
            String message = String.valueOf(record.getMessage());
            Object[] values = record.getParameters();
            printError.accept(values == null || values.length == 0 ? message : MessageFormat.format(message, values));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
