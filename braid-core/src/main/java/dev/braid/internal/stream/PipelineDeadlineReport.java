package dev.braid.internal.stream;

import dev.braid.internal.context.DeadlineProgress;
import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.host.Host;
import dev.braid.internal.run.DeadlineReport;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.RunProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Records the state of a pipeline at its deadline, and describes that state in a message. The message lists the running tasks of the
 * parallel stages. It also shows the code location of the pipeline's other threads, unless they were just waiting for another stage.
 */
final class PipelineDeadlineReport implements DeferredMessage {

    /** The maximum number of parallel stages to show. There can be many stages if each element has an inner pipeline. */
    private static final int MAX_STAGES = 3;

    /** The maximum number of sequential-stage threads to examine. The cap is needed because capturing a stack is slow. */
    private static final int MAX_STACKS = 32;

    private final String run;
    private final Supplier<String> deadline;
    private final long read;
    private final long delivered;
    private final List<BusyStage> stages = new ArrayList<>();
    private final List<Supplier<String>> places = new ArrayList<>();
    private int otherStages;

    private record BusyStage(String name, DeadlineReport report) {}

    /** Captures the current state. {@code own} is the pipeline's own run, whose task pulls from the final stages. */
    PipelineDeadlineReport(PipelineMonitor pipeline, RunProgress own, List<NestedRun> nested, Supplier<String> deadline, Host host) {
        this.run = own.plan().label();
        this.deadline = deadline;
        this.read = pipeline.read();
        this.delivered = pipeline.delivered();
        recordPlaces(own, own.taskThreads(), host);
        for (NestedRun each : nested) {
            LocalRun<?> started = each.runIfStarted();
            if (started != null && each instanceof ParallelRun parallel) {
                recordStage(parallel, started);
                recordPlaces(started.progress(), started.progress().fetchingThreads(), host);
            } else if (started != null) {
                recordPlaces(started.progress(), started.progress().taskThreads(), host);
            }
        }
    }

    private void recordPlaces(RunProgress owner, List<Thread> threads, Host host) {
        for (Thread thread : threads) {
            if (places.size() < MAX_STACKS && host.mayCaptureStack()) {
                places.add(owner.placeOutsideBraid(thread));
            }
        }
    }

    private void recordStage(ParallelRun parallel, LocalRun<?> stage) {
        if (stage.progress().runningTasks() == 0) {
            return;
        }
        if (stages.size() == MAX_STAGES) {
            otherStages++;
            return;
        }
        DeadlineReport report = stage.reportAtDeadline();
        if (!report.progress().running().isEmpty()) { // the stage's tasks may have finished since the check above
            stages.add(new BusyStage(parallel.title(), report));
        }
    }

    static String describeCounts(long read, long delivered) {
        return read + (read == 1 ? " element" : " elements") + " read and "
                + delivered + (delivered == 1 ? " result" : " results") + " delivered";
    }

    DeadlineProgress progress() {
        List<String> running =
                stages.stream().flatMap(stage -> stage.report.progress().running().stream()).limit(DeadlineReport.MAX_NAMES).toList();
        return new DeadlineProgress(this, delivered, running, OptionalLong.empty());
    }

    @Override
    public String text() {
        var message = new StringBuilder(run + ": " + deadline.get() + " passed with " + describeCounts(read, delivered));
        for (BusyStage stage : stages) {
            message.append("; stage ").append(stage.name).append(" had ").append(stage.report.progress().done()).append(" tasks done, ");
            message.append(stage.report.describeRunning());
        }
        if (otherStages > 0) {
            message.append("; ").append(otherStages).append(otherStages == 1 ? " more stage was" : " more stages were").append(" busy");
        }
        places.stream()
                .map(Supplier::get)
                .filter(place -> !place.isEmpty())
                .distinct()
                .limit(2)
                .forEach(place -> message.append("; a sequential stage was").append(place, 1, place.length()));
        return message.toString();
    }
}
