package dev.braid.memory;

import dev.braid.FanOut;
import dev.braid.Permits;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Scenarios that exhaust a 64 MB heap. They use {@code threadPerTask}, because JDK 25 may lose a virtual thread in a timed wait when the
 * heap is full.
 */
enum FullHeap {
    RESULTS_THAT_DO_NOT_FIT {
        @Override
        void run() throws InterruptedException {
            FanOut.limit(8).threadPerTask().map(IntStream.range(0, 100_000).boxed().toList(), i -> new byte[20_000]);
        }
    },
    RESULTS_OF_AN_ITERATOR_THAT_DO_NOT_FIT {
        @Override
        void run() throws InterruptedException {
            FanOut.limit(2).threadPerTask().map(IntStream.range(0, 100_000).iterator(), i -> new byte[20_000]);
        }
    },
    TASKS_THAT_DO_NOT_FIT_AND_HOLD_PERMITS {
        @Override
        void run() throws InterruptedException {
            Permits permits = Permits.of(4);
            try {
                FanOut.limit(100).threadPerTask().withPermits(permits).map(Collections.nCopies(400, ""), _ -> {
                    byte[][] rows = new byte[80][];
                    for (int i = 0; i < rows.length; i++) {
                        rows[i] = new byte[200_000];
                        Thread.yield();
                    }
                    return rows;
                });
            } finally {
                if (permits.available() != permits.total()) {
                    System.out.println(permits.available() + " of " + permits.total() + " permits are free");
                }
            }
        }
    },
    /** Linking a VarHandle call site allocates memory, so the first permit release in a JVM could fail on a full heap. */
    FIRST_RELEASE_OF_A_PERMIT {
        @Override
        void run() throws InterruptedException {
            Permits permits = Permits.adaptive(1, 2); // an adaptive pool releases under its lock, like a pool with waiters
            var ballast = new AtomicReference<>(new Object());
            try {
                permits.run(() -> {
                    for (int i = 0; i < Integer.MAX_VALUE; i++) {
                        ballast.set(new Object[] {ballast.get()});
                    }
                });
            } finally {
                ballast.set(permits);
                if (permits.inUse() > 0) {
                    System.out.println("the permit has leaked");
                }
            }
        }
    };

    public static void main(String[] arguments) throws InterruptedException {
        FullHeap what = valueOf(arguments[0]);
        try {
            what.run();
            System.out.println("it fits");
        } catch (OutOfMemoryError expected) {
            System.out.println("OutOfMemoryError");
        }
    }

    abstract void run() throws InterruptedException;
}
