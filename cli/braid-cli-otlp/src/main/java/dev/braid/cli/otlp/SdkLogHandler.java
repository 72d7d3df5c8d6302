package dev.braid.cli.otlp;

import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Receives the log of the SDK, which is not printed, and extracts the reasons of failed exports. */
final class SdkLogHandler extends Handler {

    /** A strong reference: the JDK would otherwise discard the logger with its handlers. */
    private static final Logger LOGGER = Logger.getLogger("io.opentelemetry");

    private final Pattern failure;
    private final DeliveryCounter delivery;

    /** @param kind the beginning of the word by which the SDK's log calls the exported items */
    private SdkLogHandler(String kind, DeliveryCounter delivery) {
        this.failure = Pattern.compile("Failed to export (?:\\d+ )?" + kind + "[a-z ]*\\.\\s+(.*)", Pattern.DOTALL);
        this.delivery = delivery;
    }

    /** Keeps the log from standard error. */
    static void silence() {
        LOGGER.setUseParentHandlers(false);
    }

    static void install(String kind, DeliveryCounter delivery) {
        LOGGER.addHandler(new SdkLogHandler(kind, delivery));
    }

    @Override
    public void publish(LogRecord record) {
        Matcher message = failure.matcher(String.valueOf(record.getMessage()));
        if (message.matches()) {
            delivery.setLoggedReason(message.group(1).replaceAll("\\s+", " ").strip());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
