package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * WaitGroups: Go's {@code Add}, {@code Done} and {@code Wait} are a {@link CountDownLatch} in Java, which waits forever if a count is
 * forgotten. A {@link FanOut} is better: its calls return when all tasks have ended, so there is nothing to count, and it throws the first
 * failure, as Go's errgroup does. If tasks start more tasks, use a {@link dev.braid.Scope}.
 */
public final class WaitGroups {

    private static final FanOut GO = FanOut.unlimited();

    private WaitGroups() {}

    /** Waters all plants at once and waits with a latch. */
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

    /** The same with a fan-out. */
    static void byFanOut(List<String> plants, Consumer<String> water) throws InterruptedException {
        GO.forEach(plants, water::accept);
    }

    /** Prints each watered plant, in any order, then a line when all are watered. */
    public static void main(String[] args) throws InterruptedException {
        byLatch(List.of("fern", "ivy", "moss"), plant -> System.out.println(plant + " watered"));
        System.out.println("all watered, by a latch");
        byFanOut(List.of("rose", "tulip"), plant -> System.out.println(plant + " watered"));
        System.out.println("all watered, by a fan-out");
    }
}
