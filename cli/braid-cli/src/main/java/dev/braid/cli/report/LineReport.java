package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.output.ExcerptSink;
import dev.braid.cli.output.LineSink;
import dev.braid.cli.output.LineSink.StreamChoice;
import dev.braid.cli.output.LiveSink;
import dev.braid.cli.output.PieceSink;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.process.Sink;
import dev.braid.cli.task.JobOutput;
import dev.braid.cli.task.JobResult;
import dev.braid.view.internal.terminal.Style;

/** Prints job output while the jobs are running, either line by line or unbuffered. */
public final class LineReport implements Report {

    /** Creates the sink for a job's stdout or stderr. */
    @FunctionalInterface
    private interface SinkFactory {

        LiveSink create(Job job, int slot, StreamChoice choice);
    }

    private final SinkFactory sinks;
    private final FailureText failures;

    private LineReport(SinkFactory sinks, Style style) {
        this.sinks = sinks;
        this.failures = new FailureText(style);
    }

    /** Returns a report that prints whole lines. */
    public static LineReport ofLines(Screen screen, ScratchSpace scratch, Tags tags, Style style) {
        return new LineReport((job, slot, choice) -> new LineSink(screen, choice, tags.of(job, slot), scratch), style);
    }

    /** Returns a report that prints output immediately, without waiting for a complete line. */
    public static LineReport ofPieces(Screen screen, Style style) {
        return new LineReport((_, _, choice) -> new PieceSink(screen, choice), style);
    }

    @Override
    public JobOutput open(Job job, int slot) {
        return new LineOutput(sinks.create(job, slot, (toOut, toErr) -> toOut), sinks.create(job, slot, (toOut, toErr) -> toErr));
    }

    @Override
    public void skipped(Job job) {}

    private final class LineOutput implements JobOutput {

        private final LiveSink out;
        private final LiveSink err;
        private final ExcerptSink tail;

        LineOutput(LiveSink out, LiveSink err) {
            this.out = out;
            this.err = err;
            this.tail = new ExcerptSink(err);
        }

        @Override
        public Sink out() {
            return out;
        }

        @Override
        public Sink err() {
            return tail;
        }

        @Override
        public void finish() {
            out.finish();
            err.finish();
        }

        @Override
        public boolean hasPendingOutput() {
            return false;
        }

        /** Does nothing, because the output has already been printed. */
        @Override
        public void printOutput(JobResult result, Screen target) {}

        @Override
        public void printErrorOutput(JobResult result, Screen target) {
            if (FailureText.isWanted(result)) {
                target.printError(failures.format(result, tail.lastLines()));
            }
        }

        @Override
        public void close() {
            out.close();
            err.close();
        }
    }
}
