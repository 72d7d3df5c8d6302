package dev.braid.internal.context;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a task's exception readable in a JVM without Braid, such as an RMI or JMX client. Whatever Braid has attached to that exception is
 * serialized as a JDK exception with the same text: an {@link ExceptionNote}, or an exception of Braid's such as the timeout of an earlier
 * attempt. Braid's exceptions keep their class if they are thrown, and everything keeps its class on the way to a cluster's member or
 * caller. A {@code ChannelClosedException} always keeps its class, because channels do not depend on this layer.
 */
public final class Portable {

    private static final ScopedValue<Boolean> IS_FOR_BRAID = ScopedValue.newInstance();

    /** The exceptions of Braid's that Braid has attached to other exceptions. Their classes do not override {@code equals}. */
    private static final Set<Throwable> ATTACHED = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private Portable() {}

    /** Calls {@code serialization}, whose output is for a JVM that has Braid. */
    public static <R extends @Nullable Object, X extends Throwable> R forBraid(ScopedValue.CallableOp<R, X> serialization) throws X {
        return ScopedValue.where(IS_FOR_BRAID, true).call(serialization);
    }

    /** Called when Braid adds {@code other} to {@code thrown} as a suppressed exception. */
    static void onSuppressing(Throwable thrown, Throwable other) {
        if (!isBraids(thrown)) {
            for (Throwable each : Failures.reachable(other, null)) {
                if (isBraids(each)) {
                    ATTACHED.add(each);
                }
            }
        }
    }

    /** Returns the object to serialize in place of {@code note}. */
    static Throwable replace(ExceptionNote note) {
        if (IS_FOR_BRAID.isBound()) {
            return note;
        }
        var plain = new Throwable(note.getMessage());
        plain.setStackTrace(note.getStackTrace());
        return plain;
    }

    /** Returns the object to serialize in place of one of Braid's exceptions. */
    public static Throwable replace(RuntimeException exception) {
        return !IS_FOR_BRAID.isBound() && ATTACHED.contains(exception) ? withoutBraid(exception, new IdentityHashMap<>()) : exception;
    }

    private static Throwable withoutBraid(Throwable thrown, Map<Throwable, Throwable> copies) {
        if (!isBraids(thrown) || copies.containsKey(thrown)) {
            return copies.getOrDefault(thrown, thrown);
        }
        var copy = new RuntimeException(thrown.toString());
        copies.put(thrown, copy);
        copy.setStackTrace(thrown.getStackTrace());
        if (thrown.getCause() != null) {
            copy.initCause(withoutBraid(thrown.getCause(), copies));
        }
        for (Throwable suppressed : thrown.getSuppressed()) {
            copy.addSuppressed(withoutBraid(suppressed, copies));
        }
        return copy;
    }

    private static boolean isBraids(Throwable thrown) {
        return thrown.getClass().getPackageName().equals("dev.braid");
    }
}
