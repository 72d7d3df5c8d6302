package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.Waiter;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that has called a pipeline's sink. If it only waits for the run, the run's threads can ask it about its state.
 *
 * <p>The caller of {@code forEachOnCaller} never counts as waiting. It may be blocked in a source or sink that depends on the asking stage,
 * and asking only while it happens to be idle would make the outcome depend on timing.
 */
final class WaitingCaller {

    private final long threadId = Thread.currentThread().threadId();
    private final Queue<Runnable> questions = new ConcurrentLinkedQueue<>();

    /** The caller, or null if it cannot be asked. Written before the run starts. */
    private @Nullable Thread waiting;

    boolean isCurrentThread() {
        return Thread.currentThread().threadId() == threadId;
    }

    /** Called by a caller that will call {@link #answer} whenever it is unparked, until the run has finished. */
    void startWaiting() {
        waiting = Thread.currentThread();
    }

    /** Has the caller evaluate {@code question}, and waits for the result. Returns empty at once if the caller is not waiting. */
    <V> Optional<V> ask(Supplier<V> question) throws InterruptedException {
        if (waiting == null) {
            return Optional.empty();
        }
        var result = new AtomicReference<@Nullable V>();
        var answered = new Waiter();
        questions.add(() -> {
            try {
                result.set(question.get());
                answered.signal();
            } catch (Throwable thrown) {
                answered.fail(thrown);
            }
        });
        LockSupport.unpark(waiting);
        answered.await();
        return Optional.ofNullable(result.get());
    }

    /** Answers the pending questions. Does nothing on any other thread than the caller. */
    void answer() {
        if (isCurrentThread()) {
            for (Runnable question = questions.poll(); question != null; question = questions.poll()) {
                question.run();
            }
        }
    }
}
