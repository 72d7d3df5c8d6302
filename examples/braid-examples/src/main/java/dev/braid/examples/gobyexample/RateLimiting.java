package dev.braid.examples.gobyexample;

import static java.time.Duration.ofMillis;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Rate limiting: in Go each request first receives a tick, and a buffer of ticks allows bursts. The same works here. A {@link Rate} is
 * better: it needs no thread, many runs can share it, and a policy takes it with {@code withRate}.
 */
public final class RateLimiting {

    private static final FanOut GO = FanOut.unlimited();

    private RateLimiting() {}

    /** Serves one guest in each period, and up to {@code burst} at once after a quiet time. */
    static void byChannel(List<String> guests, Duration period, int burst, Consumer<String> serve) throws InterruptedException {
        Channel<String> turns = Channel.buffered(burst);
        while (turns.trySend("turn")) {}
        GO.scopeRun(scope -> {
            scope.forkRun(() -> {
                while (true) {
                    Context.sleep(period);
                    turns.trySend("turn");
                }
            });
            for (String guest : guests) {
                turns.receive();
                serve.accept(guest);
            }
            scope.cancel(new CancelledException("all served"));
        });
    }

    /** The same with a rate. */
    static void byRate(List<String> guests, Duration period, int burst, Consumer<String> serve) throws InterruptedException {
        Rate turns = Rate.of(1, period).burst(burst);
        FanOut.limit(1).withRate(turns).forEach(guests, serve::accept);
    }

    /** Prints the times at which guests are served, with and without a burst. */
    public static void main(String[] args) throws InterruptedException {
        long start = System.nanoTime();
        Consumer<String> serve =
                guest -> System.out.printf("  %3d ms: %s%n", (System.nanoTime() - start) / 1_000_000, guest);
        List<String> guests = List.of("Ann", "Bob", "Cid", "Dot", "Eve");
        System.out.println("by a channel, one by one");
        byChannel(guests, ofMillis(50), 1, serve);
        System.out.println("by a channel, three at once");
        byChannel(guests, ofMillis(50), 3, serve);
        System.out.println("by a rate, one by one");
        byRate(guests, ofMillis(50), 1, serve);
        System.out.println("by a rate, three at once");
        byRate(guests, ofMillis(50), 3, serve);
    }
}
