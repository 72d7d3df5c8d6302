package dev.braid.examples.gobyexample;

import static java.time.Duration.ofMillis;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.TaskFunction;
import dev.braid.channel.Channel;
import java.util.ArrayList;
import java.util.List;

/**
 * Worker pools. In Go, a fixed number of goroutines receive jobs from one channel and send results to another. This also works in Braid,
 * but {@link FanOut#limit} does it in one line. The fan-out returns results in input order. If a task fails, it cancels the other tasks and
 * throws the exception.
 */
public final class WorkerPools {

    private static final FanOut GO = FanOut.unlimited();

    private WorkerPools() {}

    /** Irons the shirts with a pool of workers that read from a channel. Returns the results in completion order. */
    static List<String> byChannels(int workers, List<String> shirts, TaskFunction<String, String, RuntimeException> iron)
            throws InterruptedException {
        Channel<String> jobs = Channel.rendezvous();
        Channel<String> results = Channel.rendezvous();
        return GO.scope(scope -> {
            for (int i = 0; i < workers; i++) {
                // A worker that fails closes the channel, so that the sender is not left blocked.
                scope.forkRun(() -> jobs.closeAfter(() -> jobs.receiveEach(shirt -> results.send(iron.apply(shirt)))));
            }
            scope.forkRun(() -> jobs.closeAfter(() -> {
                for (String shirt : shirts) {
                    jobs.send(shirt);
                }
            }));
            Fork<List<String>> done = scope.fork(() -> {
                List<String> all = new ArrayList<>();
                while (all.size() < shirts.size()) {
                    all.add(results.receive());
                }
                return all;
            });
            scope.join();
            return done.get();
        });
    }

    /** Irons the shirts in a fan-out with a concurrency limit. Returns the results in input order. */
    static List<String> byFanOut(int workers, List<String> shirts, TaskFunction<String, String, RuntimeException> iron)
            throws InterruptedException {
        return FanOut.limit(workers).map(shirts, iron);
    }

    /** Prints the results of both variants. */
    public static void main(String[] args) throws InterruptedException {
        List<String> shirts = List.of("white", "blue", "striped", "green", "black");
        System.out.println("by channels: " + byChannels(3, shirts, WorkerPools::iron));
        System.out.println("by fan-out:  " + byFanOut(3, shirts, WorkerPools::iron));
    }

    private static String iron(String shirt) throws InterruptedException {
        Context.sleep(ofMillis(10L * shirt.length()));
        return shirt + " ironed";
    }
}
