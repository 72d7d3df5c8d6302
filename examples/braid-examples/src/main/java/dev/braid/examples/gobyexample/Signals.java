package dev.braid.examples.gobyexample;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.receive;
import static java.time.Duration.ofMillis;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import dev.braid.channel.Select;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Signals. Go's {@code signal.Notify} delivers signals to a channel, and the program decides how to handle them. On SIGTERM, SIGINT or
 * SIGHUP, a JVM runs its shutdown hooks and exits with status 128 plus the signal number. A hook can close a channel and wait for cleanup,
 * but it cannot identify the signal or prevent the exit. (That requires {@code sun.misc.Signal} from the jdk.unsupported module.) If a
 * {@link FanOut} does the work, use {@link Context#drainingOnShutdown}. Its hook cancels the context, and waits for the calling thread.
 *
 * <p>A hook must wait for cleanup, because the JVM exits when its hooks return. To change the exit status, a hook can call
 * {@link Runtime#halt}. No hooks run after SIGKILL or {@code halt}.
 *
 * <p>{@code java dev.braid.examples.gobyexample.Signals channel|context} runs until you stop it with Ctrl-C or {@code kill}.
 */
public final class Signals {

    private static final FanOut STALLS = FanOut.unlimited().withName("stalls");
    private static final Context.Runner UNTIL_SIGNAL = Context.drainingOnShutdown(Duration.ZERO);

    private Signals() {}

    /** Serves a guest after each pause, until the channel is closed. */
    static void byChannel(Receiver<String> closing, Duration pause, Consumer<String> say) throws InterruptedException {
        Select<Boolean, RuntimeException> openAfterPause =
                Select.of(after(pause, () -> true), receive(closing, _ -> false, _ -> false));
        int served = 0;
        while (openAfterPause.select()) {
            served++;
            say.accept("served guest " + served);
        }
        say.accept("swept up");
    }

    /** Serves guests in one task per stall until the context is cancelled. */
    static void byContext(Context day, int stalls, Duration pause, Consumer<String> say) throws InterruptedException {
        List<Integer> numbers = IntStream.rangeClosed(1, stalls).boxed().toList();
        try {
            day.run(() -> STALLS.forEach(numbers, stall -> serve(stall, pause, say)));
        } catch (CancelledException e) {
            say.accept("swept up");
        }
    }

    private static void serve(int stall, Duration pause, Consumer<String> say) throws InterruptedException {
        try {
            while (true) {
                Context.sleep(pause);
                say.accept("served at stall " + stall);
            }
        } finally {
            say.accept("stall " + stall + " closed");
        }
    }

    /** Runs the selected variant until the JVM receives a signal. */
    public static void main(String[] args) throws InterruptedException {
        try {
            serveUntilSignal(args.length == 1 ? args[0] : "channel", ofMillis(500));
        } catch (CancelledException _) {
            // A signal is the normal way to stop this program.
        }
    }

    private static void serveUntilSignal(String variant, Duration pause) throws InterruptedException {
        switch (variant) {
            case "channel" -> UNTIL_SIGNAL.run(() -> {
                Channel<String> closing = Channel.rendezvous();
                try (var _ = Context.current().onCancel(_ -> closing.close())) {
                    Context.detached().run(() -> byChannel(closing, pause, System.out::println)); // only the channel stops the loop
                }
            });
            case "context" -> UNTIL_SIGNAL.run(() -> byContext(Context.current(), 2, pause, System.out::println));
            default -> {
                System.err.println("usage: signals channel|context");
                System.exit(2);
            }
        }
    }
}
