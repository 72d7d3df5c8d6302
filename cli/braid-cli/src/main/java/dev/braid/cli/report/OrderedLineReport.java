package dev.braid.cli.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.cli.input.Job;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.output.Spool;
import dev.braid.cli.process.Sink;
import dev.braid.cli.task.JobOutput;
import dev.braid.cli.task.JobResult;
import dev.braid.view.internal.terminal.Style;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Prints the lines of the oldest job as they arrive, and holds the output of the other jobs until it is their turn. */
public final class OrderedLineReport implements Report {

    private final Screen screen;
    private final ScratchSpace scratch;
    private final Tags tags;
    private final LineReport lines;
    private final FailureText failures;
    private final Map<Long, HeldOutput> unprinted = new ConcurrentHashMap<>();

    /** The position of the job whose turn it is. Written by the thread that takes it from the input, or that prints its predecessor. */
    private volatile long oldest;

    public OrderedLineReport(Screen screen, ScratchSpace scratch, Tags tags, Style style) {
        this.screen = screen;
        this.scratch = scratch;
        this.tags = tags;
        this.lines = LineReport.ofLines(screen, scratch, tags, style);
        this.failures = new FailureText(style);
    }

    @Override
    public JobOutput open(Job job, int slot) {
        HeldOutput output = unprinted.computeIfAbsent(job.position(), _ -> new HeldOutput(job.withoutInput()));
        output.startAttempt(slot);
        output.releaseIfOldest();
        return output;
    }

    @Override
    public void onOldest(long position) {
        oldest = position;
        HeldOutput output = unprinted.get(position);
        if (output != null) {
            output.releaseIfOldest();
        }
    }

    @Override
    public void skipped(Job job) {}

    private record Attempt(int slot, Spool out, Spool err) {}

    /** The output of all attempts of a job. */
    private final class HeldOutput implements JobOutput {

        private final Job job;

        @GuardedBy("this")
        private final List<Attempt> held = new ArrayList<>();

        /** Prints the latest attempt, or null if that attempt is being held. */
        @GuardedBy("this")
        private @Nullable JobOutput live;

        @GuardedBy("this")
        private boolean isRunning;

        /** Whether the result is being printed, or saved beside the job log. Releasing it then would print it twice. */
        @GuardedBy("this")
        private boolean isPrinted;

        HeldOutput(Job job) {
            this.job = job;
        }

        synchronized void startAttempt(int slot) {
            held.add(new Attempt(slot, new Spool(scratch), new Spool(scratch)));
            live = null;
            isRunning = true;
        }

        synchronized void releaseIfOldest() {
            if (job.position() != oldest || live != null || isPrinted) {
                return;
            }
            JobOutput target = lines.open(job, held.getLast().slot());
            live = target;
            for (Attempt attempt : held) {
                target.finish(); // terminates the previous attempt's last line
                screen.write((_, _) -> {
                    attempt.out().replay(target.out());
                    attempt.err().replay(target.err());
                });
            }
            if (!isRunning) {
                target.finish();
            }
            discardHeld();
        }

        @Override
        public Sink out() {
            return screen.requiringReader(this::acceptOut);
        }

        @Override
        public Sink err() {
            return this::acceptErr;
        }

        private synchronized void acceptOut(byte[] bytes, int length) throws IOException {
            (live == null ? held.getLast().out() : live.out()).accept(bytes, length);
        }

        private synchronized void acceptErr(byte[] bytes, int length) throws IOException {
            (live == null ? held.getLast().err() : live.err()).accept(bytes, length);
        }

        @Override
        public synchronized void finish() {
            isRunning = false;
            if (live == null) {
                held.getLast().out().finish();
                held.getLast().err().finish();
            } else {
                live.finish();
            }
        }

        @Override
        public synchronized boolean hasPendingOutput() {
            return held.stream().anyMatch(attempt -> attempt.out().size() > 0);
        }

        @Override
        public synchronized void printOutput(JobResult result, Screen target) {
            isPrinted = true;
            held.forEach(attempt -> target.write((out, _) -> attempt.out().writeLinesTo(out, tags.of(job, attempt.slot()))));
        }

        @Override
        public synchronized void printErrorOutput(JobResult result, Screen target) {
            held.forEach(attempt -> target.write((_, err) -> attempt.err().writeLinesTo(err, tags.of(job, attempt.slot()))));
            if (live != null) {
                live.printErrorOutput(result, target);
            } else if (FailureText.isWanted(result)) {
                target.printError(failures.format(result, List.of()));
            }
        }

        /** Keeps unprinted output, because this is also called before a retry. */
        @Override
        public synchronized void close() {
            if (live != null) {
                live.close();
            }
            if (isPrinted) {
                discardHeld();
                unprinted.remove(job.position());
            }
        }

        @GuardedBy("this")
        private void discardHeld() {
            for (Attempt attempt : held) {
                attempt.out().close();
                attempt.err().close();
            }
            held.clear();
        }
    }
}
