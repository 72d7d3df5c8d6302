package dev.braid.examples.gobyexample;

import static java.time.Duration.ofMillis;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;

/**
 * Channel synchronization: in Go a goroutine sends a message when it is done, and another goroutine waits for the message. The same works
 * here. A {@link dev.braid.Scope} is better: its {@code join} waits for any number of forks.
 */
public final class ChannelSynchronization {

    private static final FanOut GO = FanOut.unlimited();

    private ChannelSynchronization() {}

    /** Bakes when a message says that the oven is hot. */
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

    /** The same with a join. */
    static void byJoin(TaskRunnable<RuntimeException> heat, TaskRunnable<RuntimeException> bake) throws InterruptedException {
        GO.scopeRun(scope -> {
            scope.forkRun(heat);
            scope.join();
            scope.forkRun(bake);
        });
    }

    /** Heats and bakes in both ways, and prints the steps. */
    public static void main(String[] args) throws InterruptedException {
        byChannel(ChannelSynchronization::heat, () -> System.out.println("baked, after a message"));
        byJoin(ChannelSynchronization::heat, () -> System.out.println("baked, after a join"));
    }

    private static void heat() throws InterruptedException {
        Context.sleep(ofMillis(50));
        System.out.println("the oven is hot");
    }
}
