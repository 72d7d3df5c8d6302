package dev.braid.examples.gobyexample;

import static java.time.Duration.ofMillis;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Tickers: {@code time.NewTicker(d)} has a channel with room for one tick, so a slow reader misses ticks. A channel here starts no threads,
 * so a ticker is a fork that sleeps and then calls {@code trySend} on a {@code Channel.buffered(1)}. To stop it, cancel the fork.
 */
public final class Tickers {

    private static final FanOut GO = FanOut.unlimited();

    private Tickers() {}

    /** Sends the numbers 1, 2, 3, … in each period until interrupted. */
    private static void tick(Duration period, Sender<Integer> ticks) throws InterruptedException {
        for (int tick = 1; ; tick++) {
            Context.sleep(period); // the small delays add up
            ticks.trySend(tick);
        }
    }

    /** Returns the first {@code count} ticks that a reader receives if it pauses for {@code away} after each. */
    static List<Integer> tickAndHear(int count, Duration period, Duration away) throws InterruptedException {
        Channel<Integer> ticks = Channel.buffered(1);
        return GO.scope(scope -> {
            scope.forkRun(() -> tick(period, ticks));
            List<Integer> heard = hear(count, away, ticks);
            scope.cancel(new CancelledException("heard enough")); // ticker.Stop()
            return heard;
        });
    }

    private static List<Integer> hear(int count, Duration away, Receiver<Integer> ticks) throws InterruptedException {
        List<Integer> heard = new ArrayList<>();
        while (heard.size() < count) {
            heard.add(ticks.receive());
            Context.sleep(away);
        }
        return heard;
    }

    /** Prints the ticks that a quick and a slow reader receive. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("a quick reader receives " + tickAndHear(4, ofMillis(40), Duration.ZERO));
        System.out.println("a slow reader receives " + tickAndHear(4, ofMillis(40), ofMillis(100)));
    }
}
