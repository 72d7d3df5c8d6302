package dev.braid.benchmarks.peer;

import dev.braid.FanOut;
import dev.braid.Permits;
import java.util.List;

/** Uses the manual's recipe for long CPU-bound tasks in a server: each task waits for a shared permit before it computes. */
public final class BraidSharingCores implements Peer {

    /** The name shown in result tables. */
    public static final String NAME = Braid.NAME + ", shared permits";

    private static final int CPUS = Runtime.getRuntime().availableProcessors();

    private final FanOut waiting = FanOut.limit(CPUS).withPermits(Permits.of(CPUS));
    private final FanOut computing = FanOut.unlimited().forComputing();

    /** Creates a peer with its own permits. */
    public BraidSharingCores() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        return waiting.map(tasks, task -> computing.call(() -> body.apply(task)));
    }
}
