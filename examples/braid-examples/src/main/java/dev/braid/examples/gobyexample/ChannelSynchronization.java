package dev.braid.examples.gobyexample;

import static java.time.Duration.ofMillis;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;

/**
 * Channel synchronization. In Go, a goroutine signals completion by sending a message that another goroutine waits for. This also works in
 * Braid, but a {@link dev.braid.Scope} is simpler, because its {@code join} method waits for any number of forks.
 */
public final class ChannelSynchronization {

    private static final FanOut GO = FanOut.unlimited();

    private ChannelSynchronization() {}

    /** Runs {@code heat} and then {@code bake}, using a channel to signal that {@code heat} has finished. */
    static void byChannel(TaskRunnable<RuntimeException> heat, TaskRunnable<RuntimeException> bake) throws InterruptedException {
        Channel<String> done = Channel.rendezvous();
        GO.scopeRun(scope -> {
            scope.forkRun(() -> {
                heat.run();
                done.send("hot");
            });
            scope.forkRun(() -> {
                done.receive();
                bake.run();
            });
        });
    }

    /** Runs {@code heat} and then {@code bake}, using {@code join} to wait for {@code heat}. */
    static void byJoin(TaskRunnable<RuntimeException> heat, TaskRunnable<RuntimeException> bake) throws InterruptedException {
        GO.scopeRun(scope -> {
            scope.forkRun(heat);
            scope.join();
            scope.forkRun(bake);
        });
    }

    /** Runs both variants and prints each step. */
    public static void main(String[] args) throws InterruptedException {
        byChannel(ChannelSynchronization::heat, () -> System.out.println("baked, after a message"));
        byJoin(ChannelSynchronization::heat, () -> System.out.println("baked, after a join"));
    }

    private static void heat() throws InterruptedException {
        Context.sleep(ofMillis(50));
        System.out.println("the oven is hot");
    }
}
