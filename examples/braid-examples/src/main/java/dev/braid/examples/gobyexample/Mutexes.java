package dev.braid.examples.gobyexample;

import dev.braid.FanOut;
import dev.braid.Permits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/**
 * Mutexes. The Java equivalent of Go's {@code sync.Mutex} is a {@link ReentrantLock} or a {@code synchronized} block. If the lock only
 * guards a map, prefer a {@link ConcurrentHashMap}. Use {@link Permits} for a resource that a task holds while it blocks. They act as a
 * semaphore whose waiters are served in order and can be cancelled.
 */
public final class Mutexes {

    private static final FanOut GO = FanOut.unlimited();

    private Mutexes() {}

    /** Counts the guests' drink orders concurrently, in a map guarded by a lock. */
    static Map<String, Integer> byLock(List<String> guests, UnaryOperator<String> wish) throws InterruptedException {
        Lock lock = new ReentrantLock();
        Map<String, Integer> counts = new HashMap<>(); // guarded by the lock
        GO.forEach(guests, guest -> {
            String drink = wish.apply(guest);
            lock.lock();
            try {
                counts.merge(drink, 1, Integer::sum);
            } finally {
                lock.unlock();
            }
        });
        return counts;
    }

    /** Counts the guests' drink orders in a concurrent map. */
    static Map<String, Integer> byMap(List<String> guests, UnaryOperator<String> wish) throws InterruptedException {
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        GO.forEach(guests, guest -> counts.merge(wish.apply(guest), 1, Integer::sum));
        return counts;
    }

    /** Counts the guests' drink orders in a map guarded by a single permit. */
    static Map<String, Integer> byPermits(List<String> guests, UnaryOperator<String> wish) throws InterruptedException {
        Permits one = Permits.of(1).withName("counts");
        Map<String, Integer> counts = new HashMap<>(); // guarded by the permit
        GO.forEach(guests, guest -> {
            String drink = wish.apply(guest);
            one.run(() -> counts.merge(drink, 1, Integer::sum));
        });
        return counts;
    }

    /** Prints the counts that each variant computes. */
    public static void main(String[] args) throws InterruptedException {
        List<String> guests = List.of("Ann", "Bob", "Carla", "Dora", "Ed");
        System.out.println("by a lock:  " + byLock(guests, Mutexes::wish));
        System.out.println("by a map:   " + byMap(guests, Mutexes::wish));
        System.out.println("by permits: " + byPermits(guests, Mutexes::wish));
    }

    private static String wish(String guest) {
        return guest.endsWith("a") ? "coffee" : "tea";
    }
}
