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
 * Tickers. Go's {@code time.NewTicker(d)} buffers a single tick, so a slow reader misses ticks. Braid's channels start no threads, so you
 * write a ticker as a fork that repeatedly sleeps and calls {@code trySend} on a {@code Channel.buffered(1)}. To stop the ticker, cancel
 * the fork.
 *
 * <p>Unlike Go's ticker, this one drifts, because it sleeps a full period after each tick. To avoid drift, call {@code trySend} from
 * {@link java.util.concurrent.ScheduledExecutorService#scheduleAtFixedRate}.
 */
public final class Tickers {

    private static final FanOut GO = FanOut.unlimited();

    private Tickers() {}

    /** Sends one numbered tick per period until interrupted. Drops the tick if the channel is full. */
    private static void tick(Duration period, Sender<Integer> ticks) throws InterruptedException {
        for (int tick = 1; ; tick++) {
            Context.sleep(period); // each sleep overshoots slightly, so the ticks drift
            ticks.trySend(tick);
        }
    }

    /** Starts a ticker and returns the first {@code count} ticks received, sleeping for {@code pause} after each tick. */
    static List<Integer> tickAndHear(int count, Duration period, Duration pause) throws InterruptedException {
        Channel<Integer> ticks = Channel.buffered(1);
        return GO.scope(scope -> {
            scope.forkRun(() -> tick(period, ticks));
            List<Integer> heard = hear(count, pause, ticks);
            scope.cancel(new CancelledException("heard enough")); // equivalent to Go's ticker.Stop()
            return heard;
        });
    }

    private static List<Integer> hear(int count, Duration pause, Receiver<Integer> ticks) throws InterruptedException {
        List<Integer> heard = new ArrayList<>();
        while (heard.size() < count) {
            heard.add(ticks.receive());
            Context.sleep(pause);
        }
        return heard;
    }

    /** Prints the ticks received by a fast reader and by a slow reader. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("a quick reader receives " + tickAndHear(4, ofMillis(40), Duration.ZERO));
        System.out.println("a slow reader receives " + tickAndHear(4, ofMillis(40), ofMillis(100)));
    }
}
