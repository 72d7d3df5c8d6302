package dev.braid.cli.report;

import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.output.Spool;
import dev.braid.cli.process.Sink;
import dev.braid.cli.task.JobOutput;

/** Buffers a job's entire stdout and stderr for a subclass to print. */
abstract class SpooledOutput implements JobOutput {

    final Spool out;
    final Spool err;
    private final Sink outSink;

    SpooledOutput(Screen screen, ScratchSpace scratch) {
        this.out = new Spool(scratch);
        this.err = new Spool(scratch);
        this.outSink = screen.requiringReader(out);
    }

    @Override
    public final Sink out() {
        return outSink;
    }

    @Override
    public final Sink err() {
        return err;
    }

    @Override
    public final void finish() {
        out.finish();
        err.finish();
    }

    @Override
    public final void close() {
        out.close();
        err.close();
    }
}
