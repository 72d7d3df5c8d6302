package dev.braid.examples.gobyexample;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Select.select;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import java.time.Duration;

/**
 * Timers. In Go, {@code <-timer.C} waits for a timer to fire, and {@code Stop} cancels it. Braid has two equivalents: a select with an
 * {@code after} case, which another case can preempt, and a sleeping fork, which you can cancel.
 */
public final class Timers {

    private static final FanOut GO = FanOut.unlimited();

    private Timers() {}

    /** Returns "rings" after {@code delay}, unless a message arrives on {@code off} first. */
    static String bySelect(Duration delay, Receiver<String> off) throws InterruptedException {
        return select(after(delay, () -> "rings"), receive(off, why -> "off: " + why));
    }

    /** Runs {@code ring} after {@code delay}, unless {@code meanwhile} finishes first. */
    static void byFork(Duration delay, Runnable ring, TaskRunnable<RuntimeException> meanwhile) throws InterruptedException {
        GO.scopeRun(scope -> {
            scope.forkRun(() -> {
                Context.sleep(delay);
                ring.run();
            });
            meanwhile.run();
            scope.cancel(new CancelledException("not needed")); // equivalent to Go's timer.Stop()
        });
    }

    /** Sets four alarms, and cancels the second and fourth before they ring. */
    public static void main(String[] args) throws InterruptedException {
        Channel<String> off = Channel.buffered(1);
        System.out.println("first alarm " + bySelect(ofMillis(20), off));
        off.send("awake");
        System.out.println("second alarm " + bySelect(ofSeconds(60), off));
        byFork(ofMillis(20), () -> System.out.println("third alarm rings"), () -> Context.sleep(ofMillis(200)));
        byFork(ofSeconds(60), () -> System.out.println("fourth alarm rings"), () -> Context.sleep(ofMillis(20)));
        System.out.println("fourth alarm off");
    }
}
