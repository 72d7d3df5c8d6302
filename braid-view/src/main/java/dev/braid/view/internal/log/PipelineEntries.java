package dev.braid.view.internal.log;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.braid.Observer.PipelineProgress;
import dev.braid.view.internal.model.FailedElements.Group;
import dev.braid.view.internal.model.FailedElements.Sample;
import dev.braid.view.internal.model.FailureText;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.TaskEnd;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the element counts and failed elements of a run that is a whole pipeline. Writes nothing for other runs. */
final class PipelineEntries {

    private final RecordedRun run;
    private final DetailBudget details;

    /** The failure counts that were last written. */
    private Map<Group, Long> written = Map.of();

    private int writtenSamples;

    PipelineEntries(RecordedRun run, DetailBudget details) {
        this.run = run;
        this.details = details;
    }

    /** Returns whether elements have failed since the last line. The other counts change constantly, so they do not trigger a line. */
    boolean hasNews() {
        return run.pipeline().isPresent() && !written.equals(run.failedElements().counts());
    }

    /** Writes the counts so far, which replace any earlier counts. */
    void writeCounts(JsonGenerator json) throws IOException {
        Optional<PipelineProgress> progress = run.pipeline();
        if (progress.isEmpty()) {
            return;
        }
        json.writeFieldName("elements");
        json.writeArray(new long[] {progress.get().read(), progress.get().delivered()}, 0, 2);
        written = run.failedElements().counts();
        if (written.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart("failedElements");
        for (Map.Entry<Group, Long> count : written.entrySet()) {
            json.writeStartArray();
            json.writeString(count.getKey().stage());
            json.writeString(count.getKey().kind());
            json.writeNumber(count.getValue());
            json.writeBoolean(count.getKey().end() == TaskEnd.EXHAUSTED);
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** Returns the fields of a log line for each sample that was added since the last call. */
    List<JsonLine.Fields> takeNewSamples() {
        List<Sample> all = run.failedElements().samples();
        List<Sample> fresh = all.subList(writtenSamples, all.size());
        writtenSamples = all.size();
        return fresh.stream().<JsonLine.Fields>map(sample -> json -> writeSample(json, sample)).toList();
    }

    private void writeSample(JsonGenerator json, Sample sample) throws IOException {
        json.writeStringField("failedIn", sample.group().stage());
        json.writeStringField("kind", sample.group().kind());
        json.writeStringField("text", FailureText.withRootCause(sample.failure()));
        json.writeStringField("note", FailureText.note(sample.failure()));
        json.writeStringField("detail", details.take(sample.failure()));
    }
}
