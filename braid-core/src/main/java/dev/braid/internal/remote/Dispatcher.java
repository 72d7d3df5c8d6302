package dev.braid.internal.remote;

import dev.braid.internal.remote.SentTask.Answer;
import dev.braid.internal.wire.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives each task to the member that has the fewest for its slots, among those that suit it best, and keeps the tasks that must wait for one.
 * Guarded by the {@link Cluster}.
 *
 * <p>A task that was at several lost members may be the reason. From the second loss on it is a suspect: no member has two of them, so that
 * only the guilty one reaches {@link #MAX_LOSSES}.
 */
final class Dispatcher {

    /** How long tasks wait for a member if there is none. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /** With how many lost members a task is given up. */
    private static final int MAX_LOSSES = 3;

    /** How long tasks are kept for a member that has not answered yet. The first answer of a JVM may take a second. */
    private static final long FIRST_ANSWER_NANOS = 2_000_000_000;

    /** How well a member suits a task, the best first. */
    private enum Fit {

        /** It has the data of the task. */
        OWNER,
        GOOD,

        /** It has the other attempt of a hedged task. */
        BESIDE,

        /** It may be lost. */
        SILENT,

        /** It could not read an element like this one, or the caller could not read its result. */
        DOUBTFUL,
        NONE
    }

    private final Collection<MemberLink> links;
    private final AwakeClock clock;
    private final SharedPermits permits;
    private final Set<SentTask> waiting = new LinkedHashSet<>(); // tasks without a member
    private int kept; // how many of them are kept for members that have not answered yet

    /** What the engine threw since the last response, for messages. */
    @Nullable String lastProblem;

    Dispatcher(Collection<MemberLink> links, AwakeClock clock) {
        this.links = links;
        this.clock = clock;
        this.permits = new SharedPermits(links, clock);
    }

    // Placing

    /**
     * A run begins. A member that was drained, unreachable or unsuitable may have recovered since the last run, and nobody asked it meanwhile.
     * So such members are asked again, and the tasks whose keys they own wait for the answer.
     */
    void probeOwners(RemoteRun run) {
        if (run.options.affinity() == null) {
            return;
        }
        for (MemberLink link : links) {
            if ((!link.serves(run) || link.connection.isMissingResponse()) && !link.connection.isUnreachable()) {
                run.probes.put(link, link.connection.probe());
            }
        }
    }

    /** Gives the task to a member, or has it wait for one. */
    void place(SentTask task, Changes changes) {
        if (task.cancelled || task.run.over) {
            complete(task, new Answer.NotRun(null), changes);
            return;
        }
        MemberLink link = task.remainingNanos() == 0 ? null : findMember(task, changes); // or its own deadline cancels it, in a moment
        if (link != null) {
            link.begin(task);
            waiting.remove(task);
            changes.touch(link);
        } else if (!task.isCompleted) {
            waiting.add(task);
        }
    }

    /** Returns the member for a task; null if the task must wait, or has failed because there is none. */
    private @Nullable MemberLink findMember(SentTask task, Changes changes) {
        task.member = null;
        Fit best = Fit.NONE;
        int newMembers = 0;
        for (MemberLink link : links) {
            if (link.member.equals(task.owner) && (isNew(link) || isBeingProbed(link, task.run))) {
                return null;
            }
            newMembers += isNew(link) ? 1 : 0;
            Fit fit = fit(link, task);
            best = fit.compareTo(best) < 0 ? fit : best;
        }
        if (best == Fit.NONE) {
            permits.release(task, changes);
            failIfHopeless(task, changes);
            return null;
        }
        MemberLink link = permits.acquire(task, changes) ? choose(task, best, changes) : null;
        // Members that are about to answer get as many tasks as this one has. Granted resources cannot wait for them.
        if (link != null && kept < newMembers * link.taskCount() && best != Fit.OWNER && task.run.options.resources().isEmpty()) {
            kept++;
            return null;
        }
        return link;
    }

    private boolean isNew(MemberLink link) {
        return link.isUnknown() && !link.hasFailed && clock.now() - link.since < FIRST_ANSWER_NANOS;
    }

    private static boolean isBeingProbed(MemberLink link, RemoteRun run) {
        return !link.connection.isSettled(run.probes.getOrDefault(link, 0L));
    }

    private static Fit fit(MemberLink link, SentTask task) {
        if (!link.serves(task.run) || task.refusals.containsKey(link)) {
            return Fit.NONE;
        }
        if (task.run.doubts(link, task)) {
            return Fit.DOUBTFUL;
        }
        if (link.connection.isMissingResponse()) {
            return Fit.SILENT;
        }
        if (task.sibling != null && task.sibling.link == link) {
            return Fit.BESIDE;
        }
        return link.member.equals(task.owner) ? Fit.OWNER : Fit.GOOD;
    }

    private @Nullable MemberLink choose(SentTask task, Fit fit, Changes changes) {
        MemberLink best = null;
        for (MemberLink link : links) {
            if (fit(link, task) == fit && hasRoom(link, task, changes) && (best == null || cost(link, task) < cost(best, task))) {
                best = link;
            }
        }
        return best;
    }

    /** Each run has all slots of a member for itself, so a busy member may still have one free. */
    private static double cost(MemberLink link, SentTask task) {
        return link.loadWithOneMore() + (link.isFull(task.run) ? 1e9 : 0);
    }

    /** A task that needs resources asks all members that suit it, and goes to the first that grants them. */
    private static boolean hasRoom(MemberLink link, SentTask task, Changes changes) {
        boolean wouldComeBack = task.owner != null && task.run.hasStalled && link.isFull(task.run); // and be sent to its owner again
        if (link.isStalled(task.run) || wouldComeBack || (task.isSuspect() && link.hasSuspect())) {
            return false;
        }
        if (task.run.options.resources().isEmpty()) {
            return true;
        }
        changes.touch(link);
        return link.hasResources(task.run);
    }

    private void failIfHopeless(SentTask task, Changes changes) {
        String reason = reasonAgainst(task);
        if (reason != null) {
            task.refusals.keySet().forEach(link -> task.run.trust(link, task)); // this task is the odd one
            complete(task, new Answer.NotRun(reason), changes);
        }
    }

    /** Returns why no member will run the task, if none can now; null if one may. */
    private @Nullable String reasonAgainst(SentTask task) {
        List<String> reasons = new ArrayList<>();
        boolean isFinal = !links.isEmpty();
        for (MemberLink link : links) {
            String reason = task.refusals.containsKey(link) ? task.refusals.get(link) : link.reasonAgainst(task.run);
            if (reason != null) {
                reasons.add(link.member + " " + reason);
            }
            boolean isDefective = link.defect != null && link.failedAt >= task.run.lastUsable; // not only in an earlier call
            // A member with other tags or resources is no reason to hurry if no other has tried: the right one may be restarting.
            boolean isUnfit = link.defect == null && reason != null && !task.refusals.isEmpty();
            isFinal &= task.run.refusals.containsKey(link) || isDefective || isUnfit;
        }
        if (isFinal) {
            return "was not run: no member can run it: " + String.join("; ", reasons);
        }
        return clock.now() - task.run.lastUsable > PATIENCE_NANOS
                ? "was not run: no member of the cluster has taken tasks for " + PATIENCE_NANOS / 1_000_000_000 + " s"
                        + (reasons.isEmpty() ? "" : "; " + String.join("; ", reasons))
                        + (lastProblem == null ? "" : "; the last problem was " + lastProblem)
                : null;
    }

    void placeWaiting(Changes changes) {
        kept = 0;
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(task -> place(task, changes));
        }
    }

    /** Time has passed, or members have come or gone. */
    void review(Changes changes) {
        permits.follow(changes);
        placeWaiting(changes);
    }

    // Ends

    void complete(SentTask task, Answer answer, Changes changes) {
        if (task.link == null) { // otherwise it may still run
            permits.release(task, changes);
        }
        if (!task.isCompleted) {
            changes.actions.add(() -> task.complete(answer));
            task.isCompleted = true;
            waiting.remove(task);
        }
    }

    /** Marks a task as cancelled, and ends it if no member has it. */
    void cancel(SentTask task, Changes changes) {
        task.cancelled = true;
        if (waiting.contains(task)) {
            complete(task, new Answer.NotRun(null), changes);
        }
    }

    /** A member has ended a task with a result or an exception. */
    void onEnded(MemberLink link, SentTask task, long nanos, Event event, Changes changes) {
        task.run.capacity.record(nanos, task.argument.size() + event.size());
        task.run.stalled.remove(link);
        changes.resize(task.run);
        complete(task, new Answer.Ended(event, link), changes);
    }

    /** A member has returned a task. */
    void onUnfinished(MemberLink link, SentTask task, Event.Unfinished event, Changes changes) {
        task.unfinished += event.begun() ? 1 : 0;
        task.run.stalled.add(link);
        task.run.hasStalled = true;
        place(task, changes);
    }

    /** A task cannot run at a member, for a reason that continues a sentence about that member. */
    void onRefused(MemberLink link, SentTask task, String reason, Changes changes) {
        task.refusals.put(link, reason);
        if (task.run.doubt(link, task)) {
            changes.warn(task.name() + ": the member " + link.member + " " + reason + "; such tasks run at other members if they can");
        }
        place(task, changes);
    }

    /** The tasks of a member that is lost run elsewhere. Returns those that may have begun. */
    List<SentTask> onLost(MemberLink link, Changes changes) {
        List<SentTask> tasks = link.removeAll();
        List<SentTask> begun = tasks.stream().filter(task -> link.connection.mayHaveBegun(task.id)).toList();
        begun.forEach(task -> task.lostMembers.add(link.member));
        for (SentTask task : tasks) {
            if (task.cancelled || task.lostMembers.size() < MAX_LOSSES) {
                place(task, changes);
            } else {
                String members = String.join(", ", task.lostMembers);
                complete(task, new Answer.NotRun("was given up: the members that ran it were lost, one after the other: " + members), changes);
            }
        }
        return begun;
    }
}
