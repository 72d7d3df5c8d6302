package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.InvokeAll;
import java.util.List;
import java.util.function.Function;

/** Measures the first call in a new JVM, with one {@link FirstCallProcess} per sample. */
final class FirstCall {

    private FirstCall() {}

    static Section section(Size size) {
        var turns = new Turns(0, size.of(11));
        return new Section(
                "First call in a new JVM",
                "The time to create a policy or an executor and run 10 trivial tasks, including class loading but not JVM startup. Each"
                        + " sample uses a new JVM with default flags. `invokeAll` is the same plain call in all tables. An"
                        + " [AOT cache](https://openjdk.org/jeps/514) comes from one training run of the same program.",
                List.of(
                        row("first-call", "the first call", FirstCallProcess.PLAIN, turns, FirstCallJvm::plain),
                        row("first-call-aot", "the first call with an AOT cache", FirstCallProcess.PLAIN, turns,
                                FirstCallJvm::withAotCache),
                        row("first-call-options", "the first call with a deadline, a task timeout and retries",
                                FirstCallProcess.OPTIONS, turns, FirstCallJvm::plain),
                        row("first-call-pipeline", "the first pipeline with a parallel stage", FirstCallProcess.PIPELINE, turns,
                                FirstCallJvm::plain)));
    }

    private static Row row(String id, String title, String call, Turns turns, Function<String, FirstCallJvm> launcher) {
        return new Row(
                id,
                title,
                "ms",
                turns,
                () -> List.of(
                        new Candidate(Braid.NAME, launcher.apply(call)::millis),
                        new Candidate(InvokeAll.NAME, launcher.apply(FirstCallProcess.INVOKE_ALL)::millis)));
    }
}
