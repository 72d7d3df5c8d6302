package dev.braid.cli.otlp;

import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a trace context in environment variables.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/otel/context/env-carriers/">Environment variables as context propagation carriers</a>
 */
final class EnvironmentCarrier {

    private static final String BAGGAGE = "BAGGAGE";

    private final TextMapPropagator propagator;

    /**
     * The names of all variables that can identify a parent span. This includes variables that the propagator reads but never writes,
     * because a child process must not inherit them. For example, {@code b3multi} writes {@code X_B3_TRACEID}, but reads {@code B3} first.
     */
    private final Set<String> names = new HashSet<>();

    EnvironmentCarrier(TextMapPropagator propagator) {
        this.propagator = propagator;
        propagator.fields().forEach(field -> names.add(name(field)));
        read(name -> {
            names.add(name);
            return "";
        });
        names.remove(BAGGAGE);
    }

    /** Extracts the trace context from the environment. {@code variables} must return an empty string for an unset variable. */
    Context read(UnaryOperator<String> variables) {
        return propagator.extract(Context.root(), variables, new Getter());
    }

    /**
     * Returns the environment changes that pass {@code context} to a child process; an empty value removes the variable. Baggage is omitted
     * so that the child inherits it unchanged, because a propagator would truncate it.
     */
    Map<String, String> write(Context context) {
        Map<String, String> variables = new HashMap<>();
        names.forEach(name -> variables.put(name, ""));
        propagator.inject(context.with(Baggage.empty()), variables, (carrier, field, value) -> {
            if (carrier != null) {
                carrier.put(name(field), value);
            }
        });
        return variables;
    }

    private static String name(String field) {
        String name = field.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
        return name.isEmpty() || Character.isDigit(name.charAt(0)) ? "_" + name : name;
    }

    private static final class Getter implements TextMapGetter<UnaryOperator<String>> {

        @Override
        public @Nullable String get(@Nullable UnaryOperator<String> variables, String field) {
            String value = variables == null ? "" : variables.apply(name(field));
            return value.isEmpty() ? null : value;
        }
    }
}
