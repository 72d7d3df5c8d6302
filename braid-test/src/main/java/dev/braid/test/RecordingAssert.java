package dev.braid.test;

import dev.braid.Observer.Run;
import java.util.Arrays;
import java.util.List;

/**
 * Fluent assertions on a recording. Each assertion returns this object, or throws an {@link AssertionError} that lists the recorded events.
 */
public final class RecordingAssert {

    private final Recording recording;

    RecordingAssert(Recording recording) {
        this.recording = recording;
    }

    /** Asserts that at most {@code tasks} tasks ran concurrently, counted across all runs. */
    public RecordingAssert atMostAtOnce(int tasks) {
        int actual = recording.mostAtOnce();
        return require(actual <= tasks, "at most " + Texts.count(tasks, "task") + " running concurrently, not " + actual);
    }

    /** Asserts that no run exceeded its concurrency limit. */
    public RecordingAssert withinLimits() {
        for (Run run : recording.runs()) {
            int actual = recording.of(run).mostAtOnce();
            int limit = run.limit().orElse(Integer.MAX_VALUE);
            require(actual <= limit, "at most " + Texts.count(limit, "task") + " of " + run.name()
                    + " running concurrently, not " + actual);
        }
        return this;
    }

    /** Asserts that exactly {@code expected} runs started. */
    public RecordingAssert runs(int expected) {
        int actual = recording.runs().size();
        return require(actual == expected, Texts.count(expected, "run") + ", not " + actual);
    }

    /** Asserts that exactly {@code expected} tasks started. */
    public RecordingAssert started(int expected) {
        int actual = recording.started().size();
        return require(actual == expected, Texts.count(expected, "task") + " to have started, not " + actual);
    }

    /** Asserts that exactly the tasks with the given indices finished, in the given order. */
    public RecordingAssert endedInOrder(long... indices) {
        List<Long> expected = Arrays.stream(indices).boxed().toList();
        List<Long> actual = recording.ended().stream().map(end -> end.task().index()).toList();
        return require(actual.equals(expected), "tasks to finish in the order " + expected + ", not " + actual);
    }

    /** Asserts that every run and task that started has finished. */
    public RecordingAssert allEnded() {
        int tasks = recording.started().size() - recording.ended().size();
        require(tasks == 0, "all tasks to have finished, but found " + tasks + " still running");
        long endedRuns = recording.events().stream().filter(Recording.RunEnded.class::isInstance).count();
        long runs = recording.runs().size() - endedRuns;
        return require(runs == 0, "all runs to have finished, but found " + runs + " still running");
    }

    /** Asserts that no task was reported as stuck. */
    public RecordingAssert noneStuck() {
        int actual = recording.stuck().size();
        return require(actual == 0, "no stuck tasks, but found " + actual);
    }

    /** Returns assertions on the task outcomes, in completion order. */
    public OutcomesAssert outcomes() {
        return new OutcomesAssert(recording.outcomes());
    }

    private RecordingAssert require(boolean holds, String expected) {
        if (!holds) {
            throw new AssertionError("expected " + expected + "; recorded events:\n" + recording.toString().indent(4).stripTrailing());
        }
        return this;
    }
}
