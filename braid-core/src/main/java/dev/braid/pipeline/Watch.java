package dev.braid.pipeline;

import dev.braid.pipeline.internal.graph.GraphPrinter.NumberedStage;
import dev.braid.pipeline.internal.graph.PipelineRun;
import dev.braid.pipeline.internal.graph.StageCounters;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a pipeline. Pass it to {@link Pipeline#watchedBy} before the run, then read it from any thread at any time. It
 * shows the most recently started run, even after it has finished. Reading does not stop the pipeline, so the counts are approximate while
 * it is running.
 */
public final class Watch {

    /** The most recently started run; written by the thread that starts it, null before the first run. */
    private volatile @Nullable PipelineRun run;

    /** Creates a watch that shows no run yet. */
    public Watch() {}

    /**
     * The counts of a stage.
     *
     * @param number identifies the stage in the {@code inputs} of others
     * @param stage the stage as printed
     * @param inputs the numbers of the stages before it
     * @param in how many elements these stages have emitted
     * @param out how many elements it has emitted
     * @param dropped how many elements it has dropped
     * @param waiting how many elements are in its buffer, or are waiting for their turn or for a reader
     * @param busy how many tasks of a parallel stage are running
     */
    public record Counts(
            int number, String stage, List<Integer> inputs, long in, long out, long dropped, int waiting, int busy) {

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder(inputs.isEmpty() ? "" : "in " + in + ", ").append("out ").append(out);
            append(text, dropped, "dropped");
            append(text, waiting, "waiting");
            append(text, busy, "busy");
            return text.toString();
        }

        private static void append(StringBuilder text, long count, String what) {
            if (count > 0) {
                text.append(", ").append(what).append(' ').append(count);
            }
        }
    }

    /** Switches this watch to {@code latest}. Called when a run starts. */
    void show(PipelineRun latest) {
        run = latest;
    }

    /** Returns the stages, each after its inputs; empty if no run has started. */
    public List<Counts> stages() {
        PipelineRun shown = run;
        return shown == null
                ? List.of()
                : shown.printer().nodes().stream().map(node -> counts(shown, node)).toList();
    }

    private static Counts counts(PipelineRun run, NumberedStage node) {
        StageCounters own = run.counters(node.stage());
        long in = node.inputs().stream()
                .mapToLong(input -> run.counters(run.printer().nodes().get(input - 1).stage()).emitted())
                .sum();
        return new Counts(
                node.number(), node.stage().label(), node.inputs(), in, own.emitted(), own.dropped(), own.waiting(), own.busy());
    }

    /** Returns the stages and their counts as a Mermaid flowchart. */
    public String toMermaid() {
        PipelineRun shown = run;
        return shown == null ? "" : shown.printer().mermaid(node -> counts(shown, node).toString());
    }

    /** Returns a line for each stage with its counts. */
    @Override
    public String toString() {
        PipelineRun shown = run;
        return shown == null ? "" : shown.printer().text(node -> counts(shown, node).toString());
    }
}
