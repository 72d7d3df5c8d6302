package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * WaitGroups. The Java equivalent of Go's WaitGroup is a {@link CountDownLatch}, which blocks forever if a task fails to count down. Prefer
 * a {@link FanOut}, which waits for all its tasks without any counting, and throws the first failure, like Go's errgroup. If tasks start
 * more tasks, use a {@link dev.braid.Scope}.
 */
public final class WaitGroups {

    private static final FanOut GO = FanOut.unlimited();

    private WaitGroups() {}

    /** Waters each plant on a separate virtual thread, and uses a latch to wait for the threads. */
    static void byLatch(List<String> plants, Consumer<String> water) throws InterruptedException {
        var left = new CountDownLatch(plants.size());
        for (String plant : plants) {
            Thread.startVirtualThread(() -> {
                try {
                    water.accept(plant);
                } finally {
                    left.countDown();
                }
            });
        }
        left.await();
    }

    /** Waters the plants in a fan-out, which returns when all tasks have finished. */
    static void byFanOut(List<String> plants, Consumer<String> water) throws InterruptedException {
        GO.forEach(plants, water::accept);
    }

    /** Prints a line for each watered plant, in no particular order, and a final line when all tasks have finished. */
    public static void main(String[] args) throws InterruptedException {
        byLatch(List.of("fern", "ivy", "moss"), plant -> System.out.println(plant + " watered"));
        System.out.println("all watered, by a latch");
        byFanOut(List.of("rose", "tulip"), plant -> System.out.println(plant + " watered"));
        System.out.println("all watered, by a fan-out");
    }
}
