package dev.braid.cli.hazelcast;

import java.text.MessageFormat;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Prints the library's warnings, such as the loss of a member, in the same way as the command's own messages. */
final class BraidLogHandler extends Handler {

    /** Held strongly, because otherwise the logger and its handler could be garbage-collected. */
    private static final Logger LOGGER = Logger.getLogger("dev.braid");

    /** Silenced because its warning about a missing secret refers to the Java API. The command prints its own warning instead. */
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
