package dev.braid.opentelemetry.outgoing;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * Calls {@code GlobalOpenTelemetry.getOrNoop()}, or emulates that method on OpenTelemetry versions before 1.57.
 *
 * <p>{@code GlobalOpenTelemetry.get()} is no substitute: it installs a no-op instance, and the application then fails to register its SDK.
 */
final class GlobalLookup {

    private static final Callable<Object> GETTER = findGetter();

    private GlobalLookup() {}

    static OpenTelemetry getOrNoop() {
        try {
            return (OpenTelemetry) GETTER.call();
        } catch (Exception e) {
            throw new IllegalStateException("ofGlobal() cannot read GlobalOpenTelemetry; use of(openTelemetry) instead", e);
        }
    }

    private static Callable<Object> findGetter() {
        try {
            Method getOrNoop = GlobalOpenTelemetry.class.getMethod("getOrNoop");
            return () -> getOrNoop.invoke(null);
        } catch (NoSuchMethodException _) {
            return GlobalLookup::readField;
        }
    }

    // Relying on a private field is safe here, because only versions that are already released take this path.
    private static Object readField() throws ReflectiveOperationException {
        Field global = GlobalOpenTelemetry.class.getDeclaredField("globalOpenTelemetry");
        global.setAccessible(true);
        return Objects.requireNonNullElse(global.get(null), OpenTelemetry.noop());
    }
}
