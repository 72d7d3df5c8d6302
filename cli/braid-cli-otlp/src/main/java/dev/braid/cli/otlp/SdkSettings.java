package dev.braid.cli.otlp;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the SDK's settings from the {@code OTEL_*} variables and the command's defaults. The variables may be intended for a service's
 * agent, which supports more exporters, samplers and propagators than this SDK. Unsupported values are replaced, with a warning if that
 * affects the trace. Configuration fails only if spans cannot be exported as requested.
 */
final class SdkSettings {

    static final String LOGS = "otel.logs.exporter";
    static final String GENERAL_ENDPOINT = "otel.exporter.otlp.endpoint";
    static final String NONE = "none";

    private static final String TRACES = "otel.traces.exporter";
    private static final String METRICS = "otel.metrics.exporter";
    private static final String OTLP = "otlp";

    /** The standard name of the OTLP exporter, and its name in the Python SDK. */
    private static final Set<String> OTLP_NAMES = Set.of(OTLP, "otlp_proto_http");

    private static final String PROTOCOL = "otel.exporter.otlp.protocol";
    private static final String HTTP = "http/protobuf";

    /** Treated as {@link #HTTP}, because receivers accept both formats at the same endpoints. */
    private static final String HTTP_JSON = "http/json";

    /** A queue size that holds all spans of a run; see {@link OtlpTrace#TASK_SPANS}. */
    private static final String QUEUE = "16384";

    static final Map<String, String> DEFAULTS = Map.of(
            TRACES, OTLP,
            METRICS, NONE,
            PROTOCOL, HTTP,
            "otel.bsp.max.queue.size", QUEUE,
            "otel.blrp.max.queue.size", QUEUE);

    /** A plus sign in a header's value, unless it separates an authentication scheme from its token, where it can only mean a space. */
    private static final Pattern LITERAL_PLUS = Pattern.compile("(?i)(?<!^(?:Basic|Bearer))\\+");

    private static final String PROPAGATORS = "otel.propagators";
    private static final String TRACE_CONTEXT = "tracecontext";
    private static final String BAGGAGE = "baggage";
    private static final Set<String> KNOWN_PROPAGATORS = Set.of(TRACE_CONTEXT, BAGGAGE, "b3", "b3multi", "jaeger", "ottrace", NONE);

    private static final String SAMPLER = "otel.traces.sampler";
    private static final String DEFAULT_SAMPLER = "parentbased_always_on";
    private static final Set<String> KNOWN_SAMPLERS = Set.of(
            "always_on", "always_off", "traceidratio", DEFAULT_SAMPLER, "parentbased_always_off", "parentbased_traceidratio");

    private final ConfigProperties config;
    private final Consumer<String> printError;

    /** Overrides for {@link #config}. A null value selects the SDK's own default. */
    private final Map<String, @Nullable String> changes = new HashMap<>();

    private SdkSettings(ConfigProperties config, Consumer<String> printError) {
        this.config = config;
        this.printError = printError;
    }

    /**
     * Disables the configuration file, because the library that parses it is not bundled and the SDK would fail to start. Must be called
     * before the SDK starts.
     */
    static void ignoreConfigFile(Map<String, String> variables, Consumer<String> printError) {
        if (!variables.getOrDefault("OTEL_CONFIG_FILE", "").isBlank()) {
            System.setProperty("otel.config.file", "");
            printError.accept("OTEL_CONFIG_FILE is ignored, because configuration files are not supported; "
                    + "set the other OTEL_ variables instead");
        }
    }

    /**
     * Returns the overrides to apply to {@code config}, which already combines the variables and the defaults.
     *
     * @param variables the environment of this process
     * @param printError prints a message for the user
     * @throws ConfigurationException if spans cannot be exported as the variables request
     */
    static Map<String, @Nullable String> changes(ConfigProperties config, Map<String, String> variables, Consumer<String> printError) {
        SdkSettings settings = new SdkSettings(config, printError);
        settings.unsetBlank(variables);
        settings.configureSpans();
        settings.configureLogs();
        settings.configureHeaders();
        settings.configurePropagators();
        settings.configureSampler();
        settings.changes.put(METRICS, NONE); // the command has no metrics
        return settings.changes;
    }

    /** Treats blank variables as not set. */
    private void unsetBlank(Map<String, String> variables) {
        variables.forEach((variable, value) -> {
            if (variable.startsWith("OTEL_") && value.isBlank()) {
                String name = variable.toLowerCase(Locale.ROOT).replace('_', '.');
                changes.put(name, DEFAULTS.get(name));
            }
        });
    }

    private void configureSpans() {
        List<String> exporters = config.getList(TRACES);
        if (!exporters.isEmpty() && exporters.stream().noneMatch(OTLP_NAMES::contains)) {
            throw new ConfigurationException(
                    describe(TRACES) + ": only the " + OTLP + " exporter is supported; set " + variable(TRACES) + "=" + OTLP);
        }
        changes.put(TRACES, OTLP);
        String protocol = protocol("traces");
        if (!isHttp(protocol)) {
            throw new ConfigurationException(unsupportedProtocol(protocol));
        }
        changes.put("otel.exporter.otlp.traces.protocol", HTTP);
        requireValidEndpoint("traces");
    }

    private void configureLogs() {
        boolean isTracesOnly = isSet("otel.exporter.otlp.traces.endpoint")
                && Stream.of(GENERAL_ENDPOINT, "otel.exporter.otlp.logs.endpoint").noneMatch(this::isSet);
        boolean isWanted = isSet(LOGS) ? config.getList(LOGS).stream().anyMatch(OTLP_NAMES::contains) : !isTracesOnly;
        String protocol = protocol("logs");
        if (isWanted && !isHttp(protocol)) {
            printError.accept(unsupportedProtocol(protocol) + "; until then, failures are sent as span events instead of log records");
        }
        changes.put(LOGS, isWanted && isHttp(protocol) ? OTLP : NONE);
        changes.put("otel.exporter.otlp.logs.protocol", HTTP);
        if (isWanted && isHttp(protocol)) {
            requireValidEndpoint("logs");
        }
    }

    private void requireValidEndpoint(String signal) {
        String special = "otel.exporter.otlp." + signal + ".endpoint";
        String name = isSet(special) ? special : GENERAL_ENDPOINT;
        var endpoint = new Endpoint(config.getString(name, ""));
        Optional<String> problem = endpoint.problem();
        if (isSet(name) && problem.isPresent()) {
            throw new ConfigurationException(variable(name) + "=" + endpoint + ": " + problem.get());
        }
    }

    /** Returns the name of the property that selects the protocol for {@code traces} or {@code logs}. */
    private String protocol(String signal) {
        String special = "otel.exporter.otlp." + signal + ".protocol";
        return isSet(special) ? special : PROTOCOL;
    }

    private boolean isHttp(String protocol) {
        String value = config.getString(protocol, HTTP);
        return value.isBlank() || value.equals(HTTP) || value.equals(HTTP_JSON);
    }

    private String unsupportedProtocol(String protocol) {
        boolean isGrpc = "grpc".equals(config.getString(protocol));
        return describe(protocol) + ": only the " + HTTP + " protocol is supported; set " + variable(protocol) + "=" + HTTP
                + (isGrpc ? ", and " + Endpoint.HTTP_PORT_ADVICE : "");
    }

    /** Escapes plus signs, which the SDK would decode as spaces. The specification allows only percent-encoding. */
    private void configureHeaders() {
        for (String name : List.of("otel.exporter.otlp.headers", "otel.exporter.otlp.traces.headers", "otel.exporter.otlp.logs.headers")) {
            if (config.getString(name, "").contains("+")) {
                changes.put(name, config.getMap(name).entrySet().stream()
                        .map(header -> header.getKey() + "=" + LITERAL_PLUS.matcher(header.getValue()).replaceAll("%2B"))
                        .collect(Collectors.joining(",")));
            }
        }
    }

    private void configurePropagators() {
        List<String> known = new ArrayList<>(config.getList(PROPAGATORS));
        if (known.removeIf(name -> !KNOWN_PROPAGATORS.contains(name))) {
            if (known.stream().allMatch(BAGGAGE::equals)) {
                known.add(TRACE_CONTEXT);
                printError.accept(describe(PROPAGATORS) + ": not supported; " + TRACE_CONTEXT + " is used instead");
            }
            changes.put(PROPAGATORS, String.join(",", known));
        }
    }

    private void configureSampler() {
        if (isSet(SAMPLER) && !KNOWN_SAMPLERS.contains(config.getString(SAMPLER, ""))) {
            printError.accept(describe(SAMPLER) + ": not supported; " + DEFAULT_SAMPLER + " is used instead");
            changes.put(SAMPLER, DEFAULT_SAMPLER);
        }
    }

    private boolean isSet(String name) {
        String value = config.getString(name);
        return value != null && !value.isBlank();
    }

    /** Formats a property as {@code VARIABLE=value}, the way the user set it. */
    private String describe(String name) {
        return variable(name) + "=" + config.getString(name);
    }

    private static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
