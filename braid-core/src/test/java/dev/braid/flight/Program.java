package dev.braid.flight;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Retry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * A program that runs in a separate JVM and produces runs for Flight Recorder to record. If given an argument, the program waits for a line
 * of input before and after those runs.
 */
final class Program {

    private Program() {}

    public static void main(String... args) throws IOException, InterruptedException {
        await("ready", args);
        crawl();
        runTaskIgnoringInterrupts();
        await("done", args);
    }

    private static void await(String state, String... args) throws IOException {
        System.out.println(state);
        if (args.length > 0) {
            int end = System.in.read();
            assert end == '\n';
        }
    }

    /** Runs five tasks, one of which fails twice. */
    private static void crawl() throws InterruptedException {
        FanOut.limit(2).withName("crawl").withRetry(Retry.times(1)).outcomes(List.of(0, 1, 2, 3, 4), page -> {
            if (page == 3) {
                throw new IOException("no page 3");
            }
            return page;
        });
    }

    /** Runs one task that cancels its own run, and then ignores interrupts until it is reported as stuck. */
    private static void runTaskIgnoringInterrupts() throws InterruptedException {
        var reported = new CountDownLatch(1);
        FanOut policy = FanOut.limit(1).withName("deaf").withGrace(Duration.ofMillis(50)).withObserver(new Observer() {
            @Override
            public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
                reported.countDown();
            }
        });
        CancellableContext context = Context.current().withCancel();
        try {
            context.run(() -> policy.forEach(List.of(1), task -> {
                context.cancel(new CancelledException("enough"));
                ignoreInterrupts(reported);
            }));
            throw new AssertionError("the cancelled run returned normally");
        } catch (CancelledException e) {
            assert reported.getCount() == 0;
        }
    }

    private static void ignoreInterrupts(CountDownLatch reported) {
        while (reported.getCount() > 0) {
            try {
                reported.await();
            } catch (InterruptedException e) {
                // ignored on purpose, so that the task is reported as stuck
            }
        }
    }
}
