package dev.braid.opentelemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.logs.LogRecordBuilder;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Sets the event name of a log record. OpenTelemetry 1.49 has no {@code setEventName}, so on that version the name is stored in the older
 * {@code event.name} attribute.
 */
final class EventNames {

    private static final AttributeKey<String> ATTRIBUTE = AttributeKey.stringKey("event.name");
    private static final @Nullable Method SETTER = findSetter();

    private EventNames() {}

    static LogRecordBuilder set(LogRecordBuilder record, String name) {
        if (SETTER == null) {
            return record.setAttribute(ATTRIBUTE, name);
        }
        try {
            return (LogRecordBuilder) SETTER.invoke(record, name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("LogRecordBuilder.setEventName failed for " + name, e);
        }
    }

    private static @Nullable Method findSetter() {
        try {
            return LogRecordBuilder.class.getMethod("setEventName", String.class);
        } catch (NoSuchMethodException _) {
            return null;
        }
    }
}
