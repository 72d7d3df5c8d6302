package dev.braid.internal.member;

import dev.braid.EngineException;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.text.SafeText;
import dev.braid.internal.wire.ClassVersion;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.MemoryShortage;
import dev.braid.internal.wire.Payload;
import dev.braid.internal.wire.RejectedObjectException;
import dev.braid.internal.wire.RunSettings;
import dev.braid.internal.wire.SentContext;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.InvalidObjectException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A run's function on a member. The function is deserialized lazily by the first task, because user classes may be slow to load. */
final class RunFunction {

    /**
     * Thrown if this member cannot deserialize the function or an element. The message is worded to follow the member's name, as in "does
     * not have the class X".
     */
    static final class RefusedException extends Exception {

        private static final long serialVersionUID = 1;

        RefusedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** Thrown to prevent a task from starting after its start deadline. */
    static final class LateException extends Exception {

        private static final long serialVersionUID = 1;

        LateException() {
            super(null, null, false, false);
        }
    }

    /** The deserialized function, and the propagated context for all of the run's tasks. */
    private record Loaded(TaskFunction<Object, @Nullable Object, Exception> function, ContextSnapshot context) {}

    /** The state that the caller's observers captured for a task, in serialized and deserialized form. */
    private record Observed(Payload payload, ContextSnapshot context) {}

    private final MemberNode member;
    private final RunSettings settings;
    private final Payload bytes;

    /** Guards deserialization, which runs user code. A monitor would not do, because waiting tasks must respond to cancellation. */
    private final ReentrantLock loading = new ReentrantLock();

    /** Written once, by the task that holds {@link #loading}. */
    private volatile @Nullable Loaded loaded;

    /** Caches the observer state of the most recent task, because most tasks share the same state. */
    private volatile @Nullable Observed lastObserved;

    RunFunction(MemberNode member, Command.Open open) {
        this.member = member;
        this.settings = open.settings();
        this.bytes = open.function();
    }

    /** Returns whether the function has been deserialized successfully. */
    boolean isLoaded() {
        return loaded != null;
    }

    /** Returns a callable that applies the function to the element of {@code task}, with the caller's propagated context installed. */
    Callable<@Nullable Object> prepare(MemberTask task) throws RefusedException, LateException, InterruptedException {
        Loaded known = load();
        // Check the start deadline after loading the function, because tasks pile up during loading. However, check before reading the
        // element, because otherwise an element that is slow to deserialize would always miss the deadline.
        if (task.hasMissedStartDeadline(member.host())) {
            throw new LateException();
        }
        ContextSnapshot observed;
        Object argument;
        try {
            observed = observed(task);
            argument = Objects.requireNonNull(read(task.argument()));
        } catch (IOException | RuntimeException e) {
            throw new EngineException("a member could not read " + task.name() + ": " + SafeText.of(e), e);
        } catch (OutOfMemoryError e) {
            throw new EngineException("a member could not read " + task.name() + ": " + MemoryShortage.of(task.argument()), e);
        }
        return () -> ScopedValue.where(MemberTask.CURRENT, task)
                .<@Nullable Object, Exception>call(() -> known.context.<@Nullable Object, Exception>call(
                        () -> observed.<@Nullable Object, Exception>call(() -> known.function.apply(argument))));
    }

    private Loaded load() throws RefusedException, InterruptedException {
        Loaded known = loaded;
        return known == null ? loadOnce() : known;
    }

    private Loaded loadOnce() throws RefusedException, InterruptedException {
        loading.lockInterruptibly();
        try {
            Loaded known = loaded;
            if (known == null) {
                loaded = known = readFunction();
            }
            return known;
        } finally {
            loading.unlock();
        }
    }

    private Loaded readFunction() throws RefusedException {
        for (ClassVersion version : settings.classes()) {
            String problem = version.problemIn(member.loader());
            if (problem != null) {
                throw new RefusedException(problem, null);
            }
        }
        try {
            List<Payload> parts = bytes.split();
            Object function = Objects.requireNonNull(read(parts.getFirst()));
            return new Loaded(typed(function), readContext(parts.getLast()).toSnapshot());
        } catch (IOException | RuntimeException e) {
            throw new RefusedException("cannot read the function: " + SafeText.of(e), e);
        } catch (OutOfMemoryError e) {
            throw new EngineException("a member could not read the function of " + settings.label() + ": " + MemoryShortage.of(bytes), e);
        }
    }

    @SuppressWarnings("unchecked") // the caller sends a function that matches the element type
    private static TaskFunction<Object, @Nullable Object, Exception> typed(Object function) {
        if (function instanceof TaskConsumer<?, ?> consumer) {
            return task -> {
                ((TaskConsumer<Object, Exception>) consumer).accept(task);
                return null;
            };
        }
        return (TaskFunction<Object, @Nullable Object, Exception>) function;
    }

    private @Nullable Object read(Payload payload) throws IOException, RefusedException {
        try {
            return member.codec().read(payload);
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new RefusedException("does not have the class " + className(e), e);
        } catch (RejectedObjectException e) {
            throw new RefusedException("does not accept a class: " + e.getMessage(), e);
        } catch (InvalidClassException e) {
            throw new RefusedException("does not accept a class: " + SafeText.message(e.getCause() == null ? e : e.getCause()), e);
        } catch (InvalidObjectException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof ClassNotFoundException || cause instanceof NoClassDefFoundError) {
                    throw new RefusedException("does not have the class " + className(cause), e);
                }
            }
            throw e;
        }
    }

    private static String className(Throwable missing) {
        return String.valueOf(missing.getMessage()).replace('/', '.');
    }

    private ContextSnapshot observed(MemberTask task) throws IOException, RefusedException {
        Payload payload = task.observed();
        Observed last = lastObserved;
        if (last == null || !last.payload.equals(payload)) {
            lastObserved = last = new Observed(payload, readContext(payload).toSnapshotOfObservers());
        }
        return last.context;
    }

    private SentContext readContext(Payload payload) throws IOException, RefusedException {
        return payload.isEmpty() ? new SentContext(List.of(), List.of()) : (SentContext) Objects.requireNonNull(read(payload));
    }
}
