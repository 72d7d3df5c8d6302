package dev.braid.view.internal.log;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.braid.view.internal.model.RecordedAttempt;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RecordedTask.RetryState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the attempts of tasks that are still running, so that a failed attempt is visible before its task finishes. */
final class RetryEntries {

    /**
     * What the log knows about a task.
     *
     * @param events the task's {@link RecordedTask#retryEvents} at the last write
     * @param settled how many of its first attempts were written with their final outcome
     */
    private record Written(int events, int settled) {}

    private static final Written NOTHING = new Written(0, 0);

    private final RecordedRun run;
    private final TaskEntries entries;
    private final Predicate<RecordedTask> isListed;
    private final Map<RecordedTask, Written> written = new HashMap<>();

    /** @param isListed tests whether the log lists a task as running */
    RetryEntries(RecordedRun run, TaskEntries entries, Predicate<RecordedTask> isListed) {
        this.run = run;
        this.entries = entries;
        this.isListed = isListed;
    }

    boolean hasNews() {
        return changed().findAny().isPresent();
    }

    /** Writes the attempts that have started or finished since the last call. */
    void write(JsonGenerator json) throws IOException {
        written.keySet().removeIf(RecordedTask::hasEnded);
        List<RecordedTask> changed = changed().toList();
        if (!changed.isEmpty()) {
            json.writeArrayFieldStart("retrying");
            for (RecordedTask task : changed) {
                writeTask(json, task);
            }
            json.writeEndArray();
        }
    }

    /** Makes the next write repeat all attempts, because the earlier lines are about to be replaced. */
    void forgetWritten() {
        written.clear();
    }

    private Stream<RecordedTask> changed() {
        return run.retrying().stream().filter(isListed).filter(task -> task.retryEvents() != written.getOrDefault(task, NOTHING).events());
    }

    private void writeTask(JsonGenerator json, RecordedTask task) throws IOException {
        int events = task.retryEvents(); // read first, so that a concurrent change is written again instead of being missed
        RetryState state = task.retryState();
        int settled = written.getOrDefault(task, NOTHING).settled();
        json.writeStartArray();
        json.writeNumber(task.index());
        json.writeNumber(state.count());
        json.writeNumber(settled);
        json.writeStartArray();
        for (int place = settled; place < state.first().size(); place++) {
            RecordedAttempt attempt = state.first().get(place);
            if (attempt.isSettled()) {
                entries.writeAttempt(json, task, attempt);
                settled += place == settled ? 1 : 0;
            } else {
                entries.writeRunningAttempt(json, attempt);
            }
        }
        json.writeEndArray();
        json.writeEndArray();
        written.put(task, new Written(events, settled));
    }
}
