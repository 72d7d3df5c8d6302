package dev.braid.test.drain;

import static java.time.Duration.ofSeconds;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Work that records what has started, finished and been interrupted, in a context that another thread drains. */
final class Batch {

    final CancellableContext context = Context.current().withCancel();
    final List<Integer> started = new CopyOnWriteArrayList<>();
    final List<Integer> finished = new CopyOnWriteArrayList<>();
    final List<Integer> interrupted = new CopyOnWriteArrayList<>();
    final IOException quotaError = new IOException("quota exceeded");

    static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    static void after(Duration delay, Runnable action) {
        VirtualTime.threads().newThread(() -> Context.runUnchecked(() -> {
            Context.sleep(delay);
            action.run();
        })).start();
    }

    /** Runs {@code calls}, and drains them after a second. */
    void drain(TaskRunnable<Exception> calls) throws Exception {
        after(ofSeconds(1), context::drain);
        context.run(calls);
    }

    /** Takes ten seconds. */
    int work(int element) throws InterruptedException {
        started.add(element);
        try {
            Context.sleep(ofSeconds(10));
        } catch (InterruptedException | RuntimeException e) {
            interrupted.add(element);
            throw e;
        }
        finished.add(element);
        return element;
    }

    /** Like {@link #work}, but element 1 fails after a second. */
    int failAtOne(int element) throws IOException, InterruptedException {
        if (element == 1) {
            started.add(element);
            Context.sleep(ofSeconds(1));
            throw quotaError;
        }
        return work(element);
    }
}
