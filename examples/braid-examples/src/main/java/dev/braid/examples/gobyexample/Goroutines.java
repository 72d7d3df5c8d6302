package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import java.util.List;
import java.util.function.Consumer;

/**
 * Goroutines: {@code go f(x)} starts work and keeps no handle to it. A virtual thread is similar: the program must join it, and does not
 * get its exceptions. A {@link FanOut} is better: it joins all tasks and throws the first failure.
 */
public final class Goroutines {

    private static final FanOut GO = FanOut.unlimited();

    private Goroutines() {}

    /** Lets all birds sing at once, each in a thread of its own. */
    static void byThread(List<String> birds, Consumer<String> sing) throws InterruptedException {
        List<Thread> threads =
                birds.stream().map(bird -> Thread.startVirtualThread(() -> sing.accept(bird))).toList();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** The same with a fan-out. If one bird fails, the others stop, and its exception is thrown. */
    static void byFanOut(List<String> birds, Consumer<String> sing) throws InterruptedException {
        GO.forEach(birds, sing::accept);
    }

    /** Prints the singing birds, in any order. */
    public static void main(String[] args) throws InterruptedException {
        byThread(List.of("blackbird", "robin", "wren"), bird -> System.out.println(bird + " sings, in a thread"));
        byFanOut(List.of("finch", "lark", "tit"), bird -> System.out.println(bird + " sings, in a fan-out"));
    }
}
