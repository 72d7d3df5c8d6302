package dev.braid.cli.view;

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

    static final String FIELD = "succeededEarlier";

    @Override
    public void begin(RecordedRun run) {}

    @Override
    public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {}

    @Override
    public void end(RecordedRun run) {
        CommandView.writeCount(lines, run.run().id(), FIELD, count.getAsLong());
    }
}
