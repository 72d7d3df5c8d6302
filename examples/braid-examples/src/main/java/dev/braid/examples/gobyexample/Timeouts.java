package dev.braid.examples.gobyexample;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Select.select;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.channel.Channel;
import java.time.Duration;
import java.util.List;

/**
 * Timeouts. Go's {@code case <-time.After(d)} corresponds to {@code after(d, …)}, or to {@code tryReceive(d)} for a single channel. Both
 * stop waiting but leave the work running. Prefer a {@link FanOut} timeout, which also cancels the work.
 */
public final class Timeouts {

    private static final FanOut GO = FanOut.unlimited();

    static final String NOTHING = "no answer";

    private Timeouts() {}

    /** Calls {@code oracle} in a fork, and uses a select to wait up to {@code timeout} for the result. */
    static String bySelect(TaskCallable<String, RuntimeException> oracle, Duration timeout) throws InterruptedException {
        Channel<String> results = Channel.buffered(1); // buffered, so that sending a late result does not block
        return GO.scope(scope -> {
            scope.forkRun(() -> results.send(oracle.call()));
            String result = select(receive(results, text -> text), after(timeout, () -> NOTHING));
            scope.cancel(new CancelledException("out of patience")); // Go would leave the goroutine running
            return result;
        });
    }

    /** Calls {@code oracle} in a fan-out with a timeout. If the call fails, its exception is thrown without waiting for the timeout. */
    static String byFanOut(TaskCallable<String, RuntimeException> oracle, Duration timeout) throws InterruptedException {
        try {
            return GO.withTimeout(timeout).map(List.of(oracle), TaskCallable::call).getFirst();
        } catch (DeadlineExceededException e) {
            return NOTHING;
        }
    }

    /** Prints the results of a fast call and a slow call for each variant. */
    public static void main(String[] args) throws InterruptedException {
        System.out.println("by select:  " + bySelect(() -> "yes", ofSeconds(10)));
        System.out.println("by select:  " + bySelect(Timeouts::ponder, ofMillis(50)));
        System.out.println("by fan-out: " + byFanOut(() -> "yes", ofSeconds(10)));
        System.out.println("by fan-out: " + byFanOut(Timeouts::ponder, ofMillis(50)));
    }

    private static String ponder() throws InterruptedException {
        Context.sleep(ofSeconds(60));
        return "perhaps";
    }
}
