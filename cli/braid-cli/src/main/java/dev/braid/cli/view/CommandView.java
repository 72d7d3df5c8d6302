package dev.braid.cli.view;

import dev.braid.view.internal.log.JsonLine;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import java.util.List;

/**
 * Adds a run's command line to the data for an HTML report or the live dashboard. Must be registered after the view that writes the run
 * itself to {@code lines}.
 */
public record CommandView(LineSink lines, String command) implements RunView {

    @Override
    public void begin(RecordedRun run) {
        write(lines, run.run().id(), "command", command);
    }

    @Override
    public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {}

    @Override
    public void end(RecordedRun run) {}

    static void write(LineSink lines, long run, String field, String command) {
        lines.add(run, JsonLine.of(json -> {
            json.writeNumberField("run", run);
            json.writeStringField(field, command);
        }));
    }

    /** Adds a count, unless it is zero or negative. */
    static void writeCount(LineSink lines, long run, String field, long count) {
        if (count > 0) {
            lines.add(run, JsonLine.of(json -> {
                json.writeNumberField("run", run);
                json.writeNumberField(field, count);
            }));
        }
    }
}
