package dev.braid.slf4j;

import java.lang.reflect.Field;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.spi.MDCAdapter;

/**
 * The thread-local in which an MDC adapter keeps the stacks of {@code pushByKey}. {@code MDC.clear()} leaves them alone, and nothing lists
 * their keys. The adapters of SLF4J, Logback, reload4j and Log4j all keep them in a class named {@code ThreadLocalMapOfStacks}.
 *
 * @param stacks null if the adapter has no such class, or its module is not open
 */
record MdcStacks(MDCAdapter adapter, @Nullable ThreadLocal<@Nullable Object> stacks) {

    /** The most recently used instance; written by any thread. The adapter changes only while SLF4J initializes. */
    private static volatile @Nullable MdcStacks cached;

    @SuppressWarnings("ReferenceEquality") // the stacks belong to one adapter instance
    static MdcStacks of(MDCAdapter adapter) {
        MdcStacks known = cached;
        if (known == null || known.adapter != adapter) {
            known = find(adapter);
            cached = known;
        }
        return known;
    }

    @SuppressWarnings("unchecked") // only values that were read from the thread-local are written to it
    private static MdcStacks find(MDCAdapter adapter) {
        Object holder = fieldOfType(adapter, "ThreadLocalMapOfStacks");
        return new MdcStacks(adapter, holder == null ? null : (ThreadLocal<@Nullable Object>) fieldOfType(holder, "ThreadLocal"));
    }

    private static @Nullable Object fieldOfType(Object owner, String typeName) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getType().getSimpleName().equals(typeName) && field.trySetAccessible()) {
                    try {
                        return field.get(owner);
                    } catch (IllegalAccessException e) {
                        throw new LinkageError("an accessible field cannot be read", e);
                    }
                }
            }
        }
        return null;
    }

    /** Replaces the calling thread's stacks, and returns the previous ones. Null stands for none. */
    @Nullable Object swap(@Nullable Object next) {
        if (stacks == null) {
            return null;
        }
        Object before = stacks.get() instanceof Map<?, ?> map && !map.isEmpty() ? map : null;
        if (next != null) {
            stacks.set(next);
        } else if (before != null) {
            stacks.remove();
        }
        return before;
    }
}
