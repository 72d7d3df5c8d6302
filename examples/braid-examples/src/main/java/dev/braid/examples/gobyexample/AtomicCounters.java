package dev.braid.examples.gobyexample;

import static java.util.stream.Collectors.summingLong;

import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/**
 * Atomic counters: Go's {@code atomic.Uint64} is an {@code AtomicLong} in Java, or a {@link LongAdder} if many threads count and few read.
 * If only the sum is needed, it is better to add the results of the tasks: then nothing is shared.
 */
public final class AtomicCounters {

    private static final FanOut GO = FanOut.unlimited();

    private AtomicCounters() {}

    /** Counts the cars on all roads, one by one, with a shared adder. */
    static long byAdder(List<String> roads, ToLongFunction<String> cars) throws InterruptedException {
        var count = new LongAdder();
        GO.forEach(roads, road -> {
            for (long i = cars.applyAsLong(road); i > 0; i--) {
                count.increment();
            }
        });
        return count.sum();
    }

    /** The same with a fan-out: each task counts one road, and the results are added. */
    static long byFanOut(List<String> roads, ToLongFunction<String> cars) throws InterruptedException {
        return GO.collect(roads, cars::applyAsLong, summingLong(count -> count));
    }

    /** Prints two counts. */
    public static void main(String[] args) throws InterruptedException {
        List<String> roads = List.of("High Street", "Mill Lane", "Ring Road");
        System.out.println("by an adder:  " + byAdder(roads, road -> 1000L * road.length()));
        System.out.println("by a fan-out: " + byFanOut(roads, road -> 1000L * road.length()));
    }
}
