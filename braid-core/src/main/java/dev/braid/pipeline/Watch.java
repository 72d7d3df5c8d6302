package dev.braid.pipeline;

import dev.braid.pipeline.internal.graph.GraphPrinter.NumberedStage;
import dev.braid.pipeline.internal.graph.PipelineRun;
import dev.braid.pipeline.internal.graph.StageCounters;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a pipeline. Pass the watch to {@link Pipeline#watchedBy} before the run, and then read the watch from any thread at
 * any time. A watch shows the most recently started run, even after that run has finished. Reading does not pause the pipeline, so the
 * counts are approximate during a run.
 */
public final class Watch {

    /** The most recently started run, or null before the first run. Written by the thread that starts the run. */
    private volatile @Nullable PipelineRun run;

    /** Creates a watch, which is empty until a run starts. */
    public Watch() {}

    /**
     * A snapshot of one stage's counters.
     *
     * @param number the number that identifies this stage in the {@code inputs} of other stages
     * @param stage the stage's label, as shown when the pipeline is printed
     * @param inputs the numbers that identify the stages directly upstream
     * @param in the number of elements that those stages have emitted
     * @param out the number of elements that this stage has emitted
     * @param dropped the number of elements that this stage has dropped
     * @param waiting the number of elements that are buffered in this stage, or are waiting for their turn or for a reader
     * @param busy the number of running tasks, if this is a parallel stage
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

    /** Returns the counts of all stages, with each stage listed after its inputs. The list is empty if no run has started. */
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

    /** Returns the stages and their counts as text, with one line per stage. */
    @Override
    public String toString() {
        PipelineRun shown = run;
        return shown == null ? "" : shown.printer().text(node -> counts(shown, node).toString());
    }
}
