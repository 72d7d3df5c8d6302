package dev.braid.pipeline.internal.graph;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Waiter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The thread that has called a pipeline's sink. While it only waits for the run, the run's threads can ask it about its state. */
final class WaitingCaller {

    private final long threadId = Thread.currentThread().threadId();

    /** The caller while it can be asked, and otherwise null. Written by the caller; cleared under the lock. */
    private volatile @Nullable Thread waiting;

    /** Whether there are {@link #questions}; written under the lock, and read by the caller. */
    private volatile boolean isAsked;

    @GuardedBy("this")
    private final List<Runnable> questions = new ArrayList<>(0);

    boolean isCurrentThread() {
        return Thread.currentThread().threadId() == threadId;
    }

    /** Called by the caller before the run starts. From now on, it must call {@link #answer} whenever it is unparked. */
    void startWaiting() {
        waiting = Thread.currentThread();
    }

    /** Called by the caller before it runs the sink, which may change its state, or block for any length of time. */
    void stopWaiting() {
        if (waiting != null) {
            synchronized (this) {
                waiting = null;
            }
            answer();
        }
    }

    /** Has the caller evaluate {@code question}, and waits for the result. Returns empty at once if the caller is not waiting. */
    <V> Optional<V> ask(Supplier<V> question) throws InterruptedException {
        var result = new AtomicReference<@Nullable V>();
        var answered = new Waiter();
        Thread caller;
        synchronized (this) {
            caller = waiting;
            if (caller == null) {
                return Optional.empty();
            }
            questions.add(() -> {
                try {
                    result.set(question.get());
                    answered.signal();
                } catch (Throwable thrown) {
                    answered.fail(thrown);
                }
            });
            isAsked = true;
        }
        LockSupport.unpark(caller);
        answered.await();
        return Optional.ofNullable(result.get());
    }

    /** Answers the pending questions. Does nothing on any other thread than the caller. */
    void answer() {
        while (isAsked && isCurrentThread()) { // a question may block, and so use up the unpark that announced the next one
            takeQuestions().forEach(Runnable::run);
        }
    }

    private synchronized List<Runnable> takeQuestions() {
        List<Runnable> taken = List.copyOf(questions);
        questions.clear();
        isAsked = false;
        return taken;
    }
}
