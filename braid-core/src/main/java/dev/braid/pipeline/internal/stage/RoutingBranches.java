package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.internal.stream.CallerRun;
import dev.braid.pipeline.internal.graph.BranchStage;
import dev.braid.pipeline.internal.graph.Branches;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.LanePull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageFailures;
import dev.braid.pipeline.internal.graph.StageTask;
import dev.braid.pipeline.internal.graph.Truncation;
import dev.braid.pipeline.internal.graph.UnreadBranches;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Branches that each have their own lane. A task pulls the input and puts each element into the lanes of one or several branches. */
final class RoutingBranches implements Branches {

    private final String label;
    private final Segment inputSegment;
    private final Routing routing;
    private final Truncation truncation;
    private @Nullable Pull input;

    /** Whether failed elements are handled by every branch that receives them. */
    private boolean handled = true;

    /** Whether every branch may stop early. */
    private boolean mayStopEarly = true;

    /** The failure handling to use if {@link #handled} is true. */
    private final FailureHandling handling;

    private final List<Lane> lanes = new ArrayList<>();
    private final List<Gate> gates = new ArrayList<>();
    private final List<LanePull> branches = new CopyOnWriteArrayList<>();
    private final StageTask task;

    /** How many elements have been routed; written by the task, read racily by other threads for progress reports. */
    private long routed;

    /**
     * Set by the thread that is about to close the branches. Routing must then stop, because elements would be lost in the closed lanes.
     */
    private volatile boolean stopped;

    /** The failure of the input; written by the task, read after the task has finished. */
    private @Nullable Throwable inputFailure;

    /** Whether the branches have received all of the input that they want; written by the task, read after it has finished. */
    private boolean isComplete;

    private RoutingBranches(OpeningContext opening, String label, List<String> edges, Routing routing) {
        this.handling = opening.handlingFailures().failureHandling();
        this.label = label;
        this.routing = routing;
        this.truncation = opening.newTruncation();
        this.inputSegment = opening.newSegment();
        for (String edge : edges) {
            Gate gate = new Gate();
            gates.add(gate);
            lanes.add(new Lane(edge, Lane.CAPACITY, gate, inputSegment));
        }
        this.task = new StageTask(opening, inputSegment, label, this::feed, this::endLanes);
    }

    /** Ends all lanes. Allocates nothing: if memory ran out here, the branches would wait forever. */
    private void endLanes() {
        for (int i = 0; i < lanes.size(); i++) {
            if (!isComplete) {
                lanes.get(i).truncate();
            }
            lanes.get(i).end();
        }
    }

    /** Routes every element to each branch. */
    static JoinPull.BranchesFactory toAll() {
        return (opening, edges) -> new RoutingBranches(opening, "broadcast", edges, new Routing(edges.size(), (element, _, lanes) -> {
            try {
                for (Lane lane : lanes) {
                    lane.put(Ownership.share(element));
                }
            } finally {
                Ownership.release(element);
            }
        }));
    }

    /**
     * Routes failed elements to the first branch, along with the elements that {@code predicate} accepts. All other elements go to the
     * second branch.
     */
    static JoinPull.BranchesFactory byPredicate(TaskFunction<Object, Object, Exception> predicate) {
        return (opening, edges) -> new RoutingBranches(opening, "partition", edges, new Routing(1, (element, failures, lanes) -> {
            Object routed = element;
            boolean accepted = true;
            if (!(element instanceof Signal)) {
                try {
                    accepted = UserFunctions.test(predicate, Ownership.valueOf(element), "partition");
                } catch (Throwable t) {
                    routed = failures.toSignal(t, element);
                }
            }
            lanes.get(accepted ? 0 : 1).put(routed);
        }));
    }

    /**
     * How elements are routed.
     *
     * @param failureRecipients the number of branches that receive failed elements, counting from the first branch
     */
    private record Routing(int failureRecipients, Router router) {}

    /** Puts an element into the lane of each branch that should receive it. */
    @FunctionalInterface
    private interface Router {

        void put(Object element, ElementFailures failures, List<Lane> lanes) throws Exception;
    }

    private boolean feed() throws Exception {
        Pull from = Objects.requireNonNull(input);
        ElementFailures failures = new ElementFailures(label, from, handled ? handling : FailureHandling.NONE);
        try {
            for (Object next = from.next(); next != Signal.END; next = from.next()) {
                if (!isWanted()) {
                    Ownership.release(next);
                    break;
                }
                routing.router.put(next, failures, lanes);
                routed++;
                if (stopped) {
                    // Block until cancelled. Returning would end the lanes as if the input were exhausted.
                    new Gate().awaitOrCancel(() -> false);
                }
            }
        } catch (Throwable t) {
            if (CallerRun.isCancelledAfter(t)) {
                throw t;
            }
            inputFailure = t;
        }
        isComplete = inputFailure == null && truncation.isInputComplete();
        return true;
    }

    private boolean isWanted() {
        for (Lane lane : lanes) {
            if (!lane.isClosed()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean sharesElements() {
        return routing.failureRecipients > 1;
    }

    @Override
    public void openInput(OpeningContext opening, Stage stage) {
        handled &= branches.size() == lanes.size();
        mayStopEarly &= branches.size() == lanes.size();
        handled |= opening.areFailuresHandled();
        OpeningContext ofInput = handled ? opening.handlingFailures() : opening;
        ofInput = mayStopEarly ? ofInput.stoppingEarly() : ofInput;
        input = ofInput.withSegment(inputSegment).withTruncation(truncation).openForBranches(stage);
    }

    @Override
    public Pull branch(int number, OpeningContext opening, int capacity) {
        if (input == null) {
            handled &= number >= routing.failureRecipients || opening.areFailuresHandled();
            mayStopEarly &= opening.mayStopEarly();
        }
        LanePull branch = new LanePull(lanes.get(number), gates.get(number), opening, capacity);
        branches.add(branch);
        inputSegment.addBranchReader(opening.segment());
        return branch;
    }

    @Override
    public void setLaterReaders(UnreadBranches unread) {
        lanes.forEach(lane -> lane.setLaterReaders(unread));
    }

    @Override
    public @Nullable String closeUnread() {
        String message = null;
        for (int i = 0; i < lanes.size(); i++) {
            if (lanes.get(i).closeUnread() && message == null) {
                message = BranchStage.unused(label, "branch " + i);
            }
        }
        return message;
    }

    @Override
    public long emitted() {
        return routed;
    }

    @Override
    public int waiting() {
        return lanes.stream().mapToInt(Lane::size).sum();
    }

    @Override
    public void startOnce() {
        task.startOnce();
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void close(PipelineCloser closing) {
        task.close(closing);
        lanes.forEach(lane -> lane.close(closing)); // includes any lane that no stage has started reading
        if (input != null) {
            input.close(closing);
        }
        closing.addSecondary(inputFailure);
    }

    @Override
    public void throwPending() throws Exception {
        Throwable thrown = inputFailure == null ? task.failure() : inputFailure;
        if (thrown == null) {
            return;
        }
        for (LanePull branch : branches) { // no method reference, which would fail forever if it was first linked on a full heap
            if (branch.hasEnded()) {
                throw StageFailures.sneakyThrow(thrown);
            }
        }
    }
}
