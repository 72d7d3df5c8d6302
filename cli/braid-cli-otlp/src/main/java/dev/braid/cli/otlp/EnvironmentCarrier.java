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
     * All variables that may hold a parent: those that the propagator writes, and those that it only reads, which a child must not inherit.
     * {@code b3multi}, for example, writes {@code X_B3_TRACEID} and others, but reads {@code B3} first.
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

    /** Returns the context in the variables of this process. {@code variables} returns an empty text for a variable that is not set. */
    Context read(UnaryOperator<String> variables) {
        return propagator.extract(Context.root(), variables, new Getter());
    }

    /**
     * Returns values for all variables that may hold a parent; an empty value removes the variable. The baggage is left out: children
     * inherit it unchanged, whereas a propagator would shorten it.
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
