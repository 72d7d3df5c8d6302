package dev.braid.cli.otlp;

import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts the reasons for failed exports from the SDK's log, which is not printed. */
final class SdkLogHandler extends Handler {

    /** Held strongly, because otherwise the logger and its handlers could be garbage-collected. */
    private static final Logger LOGGER = Logger.getLogger("io.opentelemetry");

    private final Pattern failure;
    private final DeliveryCounter delivery;

    /** @param kind the type of exported item as it appears in the SDK's messages: {@code span} or {@code log} */
    private SdkLogHandler(String kind, DeliveryCounter delivery) {
        this.failure = Pattern.compile("Failed to export (?:\\d+ )?" + kind + "[a-z ]*\\.\\s+(.*)", Pattern.DOTALL);
        this.delivery = delivery;
    }

    /** Prevents the SDK from logging to standard error. */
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
