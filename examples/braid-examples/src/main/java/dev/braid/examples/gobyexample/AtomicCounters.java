package dev.braid.examples.gobyexample;

import static java.util.stream.Collectors.summingLong;

import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/**
 * Atomic counters. The Java equivalent of Go's {@code atomic.Uint64} is {@code AtomicLong}, or {@link LongAdder} if updates are much more
 * frequent than reads. If you need only the total, sum the results of the tasks instead, which avoids shared state.
 */
public final class AtomicCounters {

    private static final FanOut GO = FanOut.unlimited();

    private AtomicCounters() {}

    /** Counts the cars on all roads by incrementing a shared adder for each car. */
    static long byAdder(List<String> roads, ToLongFunction<String> cars) throws InterruptedException {
        var count = new LongAdder();
        GO.forEach(roads, road -> {
            for (long i = cars.applyAsLong(road); i > 0; i--) {
                count.increment();
            }
        });
        return count.sum();
    }

    /** Counts the cars on each road in a separate task, and sums the results. */
    static long byFanOut(List<String> roads, ToLongFunction<String> cars) throws InterruptedException {
        return GO.collect(roads, cars::applyAsLong, summingLong(count -> count));
    }

    /** Prints the total that each variant computes. */
    public static void main(String[] args) throws InterruptedException {
        List<String> roads = List.of("High Street", "Mill Lane", "Ring Road");
        System.out.println("by an adder:  " + byAdder(roads, road -> 1000L * road.length()));
        System.out.println("by a fan-out: " + byFanOut(roads, road -> 1000L * road.length()));
    }
}
