package dev.braid.cli.otlp;

import dev.braid.Context;
import dev.braid.cli.otlp.DeliveryCounter.FlushResult;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The OpenTelemetry SDK, configured from the {@code OTEL_*} variables with defaults that suit a command-line tool. */
final class Sdk {

    /** The environment variable that sets the timeout of the final flush, in seconds. */
    private static final String FLUSH_TIMEOUT = "BRAID_TRACE_FLUSH_TIMEOUT";

    private static final int DEFAULT_FLUSH_SECONDS = 5;

    private static final String DEFAULT_ENDPOINT = "http://localhost:4318";
    private static final String EXCEPTIONS = "otel.semconv.exception.signal.opt-in";

    private final RootSpan root = new RootSpan();
    private final int flushSeconds;
    private final DeliveryCounter spans;
    private final DeliveryCounter logs;

    /** Set by the thread that starts the final flush. From then on, connection failures are not retried. */
    private final AtomicBoolean isRunFinished = new AtomicBoolean();

    private final OpenTelemetrySdk sdk;

    private Sdk(Consumer<String> printError) {
        flushSeconds = flushSeconds(System.getenv().getOrDefault(FLUSH_TIMEOUT, "").strip(), printError);
        spans = new DeliveryCounter("spans", flushSeconds);
        logs = new DeliveryCounter("log records", flushSeconds);
        SdkLogHandler.silence();
        SdkLogHandler.install("span", spans);
        SdkLogHandler.install("log", logs);
        SdkSettings.ignoreConfigFile(System.getenv(), printError);
        sdk = AutoConfiguredOpenTelemetrySdk.builder()
                .disableShutdownHook()
                .setServiceClassLoader(Sdk.class.getClassLoader())
                .addPropertiesSupplier(() -> SdkSettings.DEFAULTS)
                .addPropertiesCustomizer(config -> settings(config, printError))
                .addResourceCustomizer((resource, config) -> withServiceName(resource))
                .addSpanExporterCustomizer(this::withCounter)
                .addLogRecordExporterCustomizer(this::withCounter)
                .addTracerProviderCustomizer((builder, config) ->
                        builder.addSpanProcessor(root).addSpanProcessor(new SpanCounters.Processor(spans)))
                .addLoggerProviderCustomizer((builder, config) ->
                        SdkSettings.NONE.equals(config.getString(SdkSettings.LOGS)) ? builder : builder.addLogRecordProcessor(new LogCounters.Processor(logs)))
                .build()
                .getOpenTelemetrySdk();
    }

    /** @param printError warns the user about variables that cannot be honored */
    static Sdk start(Consumer<String> printError) {
        return new Sdk(printError);
    }

    private static int flushSeconds(String value, Consumer<String> printError) {
        if (value.matches("[1-9]\\d{0,5}")) {
            return Integer.parseInt(value);
        }
        if (!value.isEmpty()) {
            printError.accept(FLUSH_TIMEOUT + "=" + value + ": not a whole number of seconds from 1 to 999999; "
                    + DEFAULT_FLUSH_SECONDS + " is used instead");
        }
        return DEFAULT_FLUSH_SECONDS;
    }

    private static Map<String, @Nullable String> settings(ConfigProperties config, Consumer<String> printError) {
        Map<String, @Nullable String> changes = SdkSettings.changes(config, System.getenv(), printError);
        if (SdkSettings.NONE.equals(changes.get(SdkSettings.LOGS)) && config.getString(EXCEPTIONS, "").isBlank()) {
            // Log records are not exported, so record exceptions as span events too.
            System.setProperty(EXCEPTIONS, "logs/dup");
        }
        return changes;
    }

    private static Resource withServiceName(Resource resource) {
        boolean isNamed = resource.getAttributes().asMap().entrySet().stream()
                .anyMatch(attribute -> attribute.getKey().getKey().equals("service.name")
                        && !attribute.getValue().toString().startsWith("unknown_service"));
        return isNamed ? resource : resource.toBuilder().put("service.name", "braid").build();
    }

    private SpanExporter withCounter(SpanExporter exporter, ConfigProperties config) {
        spans.setEndpoint(endpoint(config, "traces"));
        return new SpanCounters.Exporter(
                exporter instanceof OtlpHttpSpanExporter http ? http.toBuilder().setRetryPolicy(retryPolicy(config)).build() : exporter, spans);
    }

    private LogRecordExporter withCounter(LogRecordExporter exporter, ConfigProperties config) {
        logs.setEndpoint(endpoint(config, "logs"));
        return new LogCounters.Exporter(
                exporter instanceof OtlpHttpLogRecordExporter http ? http.toBuilder().setRetryPolicy(retryPolicy(config)).build() : exporter, logs);
    }

    private static String endpoint(ConfigProperties config, String signal) {
        String general = config.getString(SdkSettings.GENERAL_ENDPOINT, DEFAULT_ENDPOINT).replaceAll("/$", "") + "/v1/" + signal;
        return config.getString("otel.exporter.otlp." + signal + ".endpoint", general);
    }

    /** Returns null if retries are disabled. */
    private @Nullable RetryPolicy retryPolicy(ConfigProperties config) {
        boolean isWanted = !config.getBoolean("otel.java.exporter.otlp.retry.disabled", false);
        return isWanted ? RetryPolicy.builder().setRetryExceptionPredicate(this::isTemporary).build() : null;
    }

    private boolean isTemporary(IOException failure) {
        return !(failure instanceof SSLException) && !(isRunFinished.get() && failure instanceof ConnectException);
    }

    OpenTelemetrySdk openTelemetry() {
        return sdk;
    }

    RootSpan root() {
        return root;
    }

    /**
     * Sends the remaining data, and blocks until that is done, the flush times out or {@code until} is cancelled. Returns a message about
     * undelivered data, or empty if everything was delivered.
     */
    Optional<String> flush(Context until) {
        isRunFinished.set(true);
        CompletableResultCode flushed =
                CompletableResultCode.ofAll(List.of(sdk.getSdkTracerProvider().forceFlush(), sdk.getSdkLoggerProvider().forceFlush()));
        FlushResult flush = await(flushed, until);
        String losses = Stream.of(spans, logs).flatMap(delivery -> delivery.describeLoss(flush).stream()).collect(Collectors.joining("; "));
        return losses.isEmpty() ? Optional.empty() : Optional.of(losses);
    }

    private FlushResult await(CompletableResultCode flushed, Context until) {
        CountDownLatch done = new CountDownLatch(1);
        flushed.whenComplete(done::countDown);
        try (Context.Registration _ = until.onCancel(_ -> done.countDown())) {
            if (!done.await(flushSeconds, TimeUnit.SECONDS)) {
                return FlushResult.TIMED_OUT;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return flushed.isDone() ? FlushResult.COMPLETE : FlushResult.INTERRUPTED;
    }
}
