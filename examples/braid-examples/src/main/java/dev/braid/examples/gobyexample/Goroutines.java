package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import java.util.List;
import java.util.function.Consumer;

/**
 * Goroutines. Go's {@code go f(x)} starts work without returning a handle. A virtual thread is similar, in that the caller must arrange to
 * wait for it and never sees its exceptions. Prefer a {@link FanOut}, which waits for all tasks and throws the first failure.
 */
public final class Goroutines {

    private static final FanOut GO = FanOut.unlimited();

    private Goroutines() {}

    /** Calls {@code sing} for each bird on a separate virtual thread, and joins the threads. */
    static void byThread(List<String> birds, Consumer<String> sing) throws InterruptedException {
        List<Thread> threads =
                birds.stream().map(bird -> Thread.startVirtualThread(() -> sing.accept(bird))).toList();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** Calls {@code sing} for each bird in a fan-out. The first failure cancels the other tasks and is thrown to the caller. */
    static void byFanOut(List<String> birds, Consumer<String> sing) throws InterruptedException {
        GO.forEach(birds, sing::accept);
    }

    /** Prints a line for each bird, in no particular order. */
    public static void main(String[] args) throws InterruptedException {
        byThread(List.of("blackbird", "robin", "wren"), bird -> System.out.println(bird + " sings, in a thread"));
        byFanOut(List.of("finch", "lark", "tit"), bird -> System.out.println(bird + " sings, in a fan-out"));
    }
}
