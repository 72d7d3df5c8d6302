package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.InvokeAll;
import dev.braid.benchmarks.peer.Peer;
import java.util.List;
import java.util.function.Supplier;

/** Measures the bytes that a call allocates on all threads. */
final class Allocation {

    private Allocation() {}

    static Section section(Size size) {
        int calls = size.of(500);
        return new Section(
                "Allocation per call",
                "The bytes that all threads allocate during a call with 10 tasks that each block for 1 ms. No task fails or times out."
                        + " `invokeAll` has no timeouts or retries in either table.",
                List.of(
                        row("allocation", "10 blocking tasks", FanOut::unlimited, calls),
                        row("allocation-options", "10 blocking tasks with a deadline, a task timeout and retries",
                                FirstCallProcess::policyWithOptions, calls)));
    }

    private static Row row(String id, String title, Supplier<FanOut> policy, int calls) {
        return new Row(
                id,
                title,
                "bytes per call",
                Turns.WITH_GARBAGE,
                () -> List.of(candidate(new Braid(policy.get()), calls), candidate(new InvokeAll(), calls)));
    }

    private static Candidate candidate(Peer peer, int calls) {
        return new MapMeasurement(10, task -> Sleepers.sleep(task, 1), calls).bytesPerCall(peer);
    }
}
