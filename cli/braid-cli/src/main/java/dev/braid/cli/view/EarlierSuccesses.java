package dev.braid.cli.view;

import dev.braid.view.internal.log.JsonLine;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Tells a report how many jobs it omits because they succeeded in an earlier run. Must be registered before the view that writes the run
 * itself to {@code lines}.
 */
public record EarlierSuccesses(LineSink lines, LongSupplier count) implements RunView {

    @Override
    public void begin(RecordedRun run) {}

    @Override
    public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {}

    @Override
    public void end(RecordedRun run) {
        write(lines, run.run().id(), count.getAsLong());
    }

    static void write(LineSink lines, long run, long count) {
        if (count > 0) {
            lines.add(run, JsonLine.of(json -> {
                json.writeNumberField("run", run);
                json.writeNumberField("succeededEarlier", count);
            }));
        }
    }
}
