package dev.braid.cli.otlp;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Counts how many spans or log records were created and delivered. The rest were dropped by the SDK or lost on the network. */
final class DeliveryCounter {

    /** The result of the last flush. */
    enum FlushResult {
        /** The SDK tried to send everything. */
        COMPLETE,
        /** The flush did not finish within its timeout. */
        TIMED_OUT,
        /** A signal interrupted the flush. */
        INTERRUPTED
    }

    private final String items;
    private final int flushSeconds;
    private final AtomicLong created = new AtomicLong();
    private final AtomicLong received = new AtomicLong();

    /** The address of the receiver; written when the exporter is configured. */
    private volatile Endpoint endpoint = new Endpoint("");

    /** The exporter's most recent exception; written by the exporting thread. */
    private final AtomicReference<@Nullable Throwable> lastException = new AtomicReference<>();

    /** The reason that the SDK logged for the most recent failure; written by the exporting thread. */
    private volatile String loggedReason = "";

    /** Whether any export has failed; set by the exporting thread. */
    private volatile boolean hasFailed;

    /** @param items the name of the counted items, in the plural */
    DeliveryCounter(String items, int flushSeconds) {
        this.items = items;
        this.flushSeconds = flushSeconds;
    }

    void setEndpoint(String address) {
        endpoint = new Endpoint(address);
    }

    void countCreated() {
        created.incrementAndGet();
    }

    /** Counts the items of an export as delivered once it succeeds, or records its failure. */
    CompletableResultCode countExport(int count, CompletableResultCode result) {
        return result.whenComplete(() -> {
            if (result.isSuccess()) {
                received.addAndGet(count);
            } else {
                lastException.set(result.getFailureThrowable());
                hasFailed = true;
            }
        });
    }

    /** Returns a message about undelivered items, or empty if everything was delivered. */
    Optional<String> describeLoss(FlushResult flush) {
        long all = created.get();
        long missing = all - received.get();
        return missing <= 0 ? Optional.empty() : Optional.of(String.format(
                Locale.ROOT, "%,d of %,d %s were not delivered to %s: %s%s", missing, all, items, endpoint, reason(flush), advice()));
    }

    private String advice() {
        boolean speaksHttp = received.get() > 0 || loggedReason.contains("HTTP status code");
        return endpoint.hasGrpcPort() && !speaksHttp ? "; gRPC is not supported, so " + Endpoint.HTTP_PORT_ADVICE : "";
    }

    void setLoggedReason(String reason) {
        loggedReason = reason;
    }

    private String reason(FlushResult flush) {
        Throwable failure = lastException.get();
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof ConnectException) {
                return "could not connect";
            }
            if (t instanceof HttpTimeoutException) {
                return "no response";
            }
            if (t instanceof SSLException && t.getMessage() != null) {
                return t.getMessage();
            }
        }
        if (!loggedReason.isEmpty() || failure != null) {
            return !loggedReason.isEmpty() ? loggedReason : String.valueOf(failure);
        }
        return switch (flush) {
            case COMPLETE -> hasFailed ? "unknown error" : "the queue was full";
            case TIMED_OUT -> "timed out after " + flushSeconds + " s";
            case INTERRUPTED -> "interrupted";
        };
    }
}
