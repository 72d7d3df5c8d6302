package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.output.Spool;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobOutput;
import dev.braid.cli.task.JobResult;
import dev.braid.view.internal.terminal.Style;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Predicate;

/** Prints each job's output as a unit, optionally with a tag before each line, and reports failures. */
public final class TextReport implements Report {

    private final Screen screen;
    private final ScratchSpace scratch;
    private final Tags tags;
    private final FailureText failures;
    private final Predicate<JobResult> isLeftForResume;

    /** @param isLeftForResume selects the jobs whose partial standard output is dropped, because a resumed run prints all of it */
    public TextReport(Screen screen, ScratchSpace scratch, Tags tags, Style style, Predicate<JobResult> isLeftForResume) {
        this.screen = screen;
        this.scratch = scratch;
        this.tags = tags;
        this.failures = new FailureText(style);
        this.isLeftForResume = isLeftForResume;
    }

    @Override
    public JobOutput open(Job job, int slot) {
        return new TextOutput();
    }

    @Override
    public void skipped(Job job) {}

    private final class TextOutput extends SpooledOutput {

        TextOutput() {
            super(screen, scratch);
        }

        @Override
        public boolean hasPendingOutput() {
            return out.size() > 0;
        }

        @Override
        public void printOutput(JobResult result, Screen target) {
            if (out.size() > 0 && result.outcome() != JobOutcome.CANCELLED && !isLeftForResume.test(result)) {
                target.write((toOut, toErr) -> copy(result, out, toOut));
            }
        }

        @Override
        public void printErrorOutput(JobResult result, Screen target) {
            if (result.outcome() == JobOutcome.CANCELLED) {
                return;
            }
            target.write((toOut, toErr) -> {
                copy(result, err, toErr);
                if (FailureText.isWanted(result)) {
                    target.printError(failures.format(result, List.of()));
                }
            });
        }

        private void copy(JobResult result, Spool from, OutputStream to) throws IOException {
            byte[] tag = tags.of(result.job(), result.slot());
            if (tag.length == 0) {
                from.writeTo(to);
            } else {
                from.writeLinesTo(to, tag);
            }
        }
    }
}
