package dev.braid.cli.hazelcast;

import com.hazelcast.config.Config;
import dev.braid.cli.cluster.SecretSetting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reports the peers and objects that Hazelcast rejects before they reach Braid. Each kind of rejection is reported at most once a minute.
 * Thread-safe.
 *
 * <p>A peer with a different secret has a different cluster name, and Hazelcast reports the mismatch only in its log. This handler prints
 * only the addresses from that log, because the rest may contain the cluster name or text controlled by the peer.
 */
final class RejectionLog extends Handler {

    // Held strongly, because otherwise the loggers and their settings could be garbage-collected.
    private static final Logger HAZELCAST = Logger.getLogger("com.hazelcast");
    private static final Logger AUTHENTICATION = Logger.getLogger("com.hazelcast.client.impl.protocol.task.AuthenticationMessageTask");

    private static final Pattern CALLER = Pattern.compile("(?s)Received auth from [^>]*+>[^/]*+/([^,]++),.*authentication failed");
    private static final Pattern JOINER = Pattern.compile("Received an invalid join request from (\\S+), .* different cluster");
    private static final Pattern OWN_JOIN = Pattern.compile("Node could not join cluster at node: (\\S+) .* different cluster-name");
    private static final Pattern PRINTABLE = Pattern.compile("[!-~]{1,200}");

    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private enum Kind { CALLER, JOINER, OWN_JOIN, OBJECT }

    private final SecretSetting secret;
    private final Consumer<String> printError;
    private final LongSupplier nanoTime;
    private final Map<Kind, Long> lastPrinted = new ConcurrentHashMap<>();

    RejectionLog(SecretSetting secret, Consumer<String> printError, LongSupplier nanoTime) {
        this.secret = secret;
        this.printError = printError;
        this.nanoTime = nanoTime;
    }

    /** Configures a member to send its log to this handler only. */
    void install(Config config) {
        HAZELCAST.setUseParentHandlers(false);
        HAZELCAST.setLevel(Level.WARNING);
        HAZELCAST.addHandler(this);
        AUTHENTICATION.setLevel(Level.FINE);
        config.setProperty("hazelcast.logging.type", "jdk");
        config.setProperty("hazelcast.logging.details.enabled", "false"); // the details include the cluster name
    }

    /** Returns whether another member has refused to let this one join. */
    boolean wasJoinRefused() {
        return lastPrinted.containsKey(Kind.OWN_JOIN);
    }

    void objectRejected(String className) {
        reportRejected(Kind.OBJECT, "an unauthenticated object of class " + printable(className));
    }

    @Override
    public void publish(LogRecord record) {
        Matcher message = CALLER.matcher(String.valueOf(record.getMessage()));
        if (message.matches()) {
            reportRejected(Kind.CALLER, "a caller at " + address(message) + " whose secret does not match");
        } else if (message.usePattern(JOINER).matches()) {
            reportRejected(Kind.JOINER, "a member at " + address(message) + " whose secret does not match");
        } else if (message.usePattern(OWN_JOIN).matches()) {
            report(Kind.OWN_JOIN, "warning: cannot join the member at " + address(message) + ", whose secret does not match; "
                    + "this member uses " + secret + "; give both the same secret, and restart them");
        }
    }

    private static String address(Matcher message) {
        return printable(message.group(1)).replaceFirst("^\\[([^:]*)]", "$1"); // Hazelcast puts every host in brackets
    }

    private static String printable(String untrusted) {
        return PRINTABLE.matcher(untrusted).matches() ? untrusted : "(unprintable)";
    }

    private void reportRejected(Kind kind, String what) {
        report(kind, "rejected " + what + " (logged at most once a minute); this member uses " + secret);
    }

    private void report(Kind kind, String message) {
        long now = nanoTime.getAsLong();
        Long last = lastPrinted.putIfAbsent(kind, now);
        if (last == null || (now - last >= INTERVAL_NANOS && lastPrinted.replace(kind, last, now))) {
            printError.accept(message);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
