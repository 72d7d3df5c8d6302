package dev.braid.verification.chaos;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteFanOut;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A randomly generated cluster call. The call verifies its own result, while {@link Checker} verifies how the call's tasks were executed.
 */
final class PlannedCall {

    static final int SHARED_LIMIT = 3;

    static final int RETRIES = 3;

    /** The rate limit of a {@link Kind#RATED} call. */
    static final int STARTS_PER_SECOND = 10;

    private static final Retry RETRY = Retry.times(RETRIES).on(Job.DiskFullException.class);

    enum Kind {
        MAP,
        STREAM,

        /** A call whose tasks may run for longer than a lease. */
        LONG,
        OUTCOMES,
        FAIL_FAST,
        QUORUM,
        DEADLINE,
        HEDGED,

        /** A call whose inputs and results are large enough to be sent in several parts. */
        LARGE,
        RESOURCE,
        SHARED_LIMIT,
        TAGGED,
        AFFINITY,

        /** A rate-limited call in which short tasks are followed by long tasks that all finish at the same moment. */
        RATED,

        /** A call whose inputs and results use a class that has a different version on one member. */
        VERSIONS,

        /** A call with an input that no member can deserialize, and occasionally a result that is too large to send. */
        MISFITS,

        /** A call whose local tasks each make a cluster call, as in {@code braid run --cluster}. Each local task is retried as a whole. */
        NESTED,

        /** A call from a caller that has no cluster secret or the wrong one. */
        OUTSIDER,
        POISON
    }

    /** Thrown when a call has a result that no fault can explain. */
    private static final class WrongResult extends Exception {

        private static final long serialVersionUID = 1;

        WrongResult(String message) {
            super(message);
        }
    }

    private final Machine machine;
    private final Kind kind;
    private final RandomGenerator random;
    private final String name;
    private final int limit;
    private final boolean isRetried;
    private final int timeoutMillis;
    private final List<String> members;
    private final List<Job> jobs;
    private final Map<Long, Integer> ends = new ConcurrentHashMap<>();

    /**
     * Cancels a quorum call if one of the two tasks that should succeed fails because of a fault. The call would otherwise wait forever for
     * its other tasks, which never finish.
     */
    private final CancellableContext quorum = Context.current().withCancel();

    PlannedCall(Machine machine, Kind kind, RandomGenerator random) {
        this.machine = machine;
        this.kind = kind;
        this.random = random;
        this.name = machine.newName();
        this.limit = (kind == Kind.MAP || kind == Kind.STREAM) && random.nextBoolean() ? random.nextInt(4, 12) : Integer.MAX_VALUE;
        this.isRetried = random.nextBoolean();
        this.timeoutMillis = kind == Kind.DEADLINE ? random.nextInt(100, 3_000) : 0;
        this.members = switch (kind) {
            case TAGGED -> List.of(History.pick(Node.MEMBERS, random));
            case VERSIONS -> Node.MEMBERS.stream().filter(member -> !member.equals(Node.UPDATED)).toList();
            default -> Node.MEMBERS;
        };
        int size = switch (kind) {
            case MAP, STREAM, OUTCOMES -> random.nextInt(1, 100);
            case LARGE -> 2;
            case RATED -> 60;
            default -> random.nextInt(3, Node.SLOTS + 1); // few enough tasks that all can run at once, even on a single member
        };
        this.jobs = IntStream.range(0, size).mapToObj(this::job).toList();
    }

    private Job job(int index) {
        Job.Ending waiting = random.nextInt(4) == 0 ? Job.Ending.IGNORE_CANCEL : Job.Ending.AWAIT_CANCEL;
        Job.Ending ending = switch (kind) {
            case OUTCOMES -> random.nextInt(5) == 0 ? Job.Ending.THROW : Job.Ending.RETURN;
            case FAIL_FAST -> index == 1 ? Job.Ending.THROW : waiting;
            case QUORUM, DEADLINE -> index < 2 ? Job.Ending.RETURN : waiting;
            case VERSIONS -> Job.Ending.RETURN_PARCEL;
            case MISFITS -> index == 1 && random.nextInt(10) == 0 ? Job.Ending.RETURN_HUGE : Job.Ending.RETURN;
            case POISON -> index == 0 ? Job.Ending.CRASH : Job.Ending.RETURN;
            default -> Job.Ending.RETURN;
        };
        Serializable luggage = switch (kind) {
            case LARGE -> noise(random.nextInt(100_000, 1_500_000));
            case VERSIONS -> index % 2 == 0 ? new Machine.Parcel() : "";
            case MISFITS -> index == 0 ? new Machine.Stranger() : "";
            default -> "";
        };
        int millis = switch (kind) {
            case LONG -> random.nextInt(15_000);
            case RATED -> index < 5 || index >= 35 ? 5 : 6_000 - index * 1_000 / STARTS_PER_SECOND;
            default -> random.nextInt(200);
        };
        return new Job(name, index, ending, millis, luggage);
    }

    private byte[] noise(int size) {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i += 1_000) {
            bytes[i] = (byte) random.nextInt();
        }
        return bytes;
    }

    void run(Engine engine) throws InterruptedException {
        machine.record(Entry.Type.CALL, name, kind + " " + limit + " " + timeoutMillis + " " + String.join(" ", members));
        try {
            call(engine);
            require(ends.values().stream().allMatch(count -> count == 1), "a task has several outcomes: " + ends);
            machine.record(Entry.Type.RETURNED, name, "");
        } catch (InterruptedException e) {
            throw e;
        } catch (EngineException | Job.DiskFullException | OutOfMemoryError e) {
            machine.record(e.toString().contains("secret") ? Entry.Type.REJECTED : Entry.Type.FAILED, name, e.toString());
        } catch (Exception | Error e) {
            var stack = new StringWriter();
            e.printStackTrace(new PrintWriter(stack));
            machine.record(Entry.Type.WRONG, name, e instanceof WrongResult ? String.valueOf(e.getMessage()) : stack.toString());
        }
    }

    private FanOut localPolicy() {
        FanOut local = (limit == Integer.MAX_VALUE ? FanOut.unlimited() : FanOut.limit(limit)).withName(name).withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                ends.merge(task.index(), 1, Integer::sum);
                if (outcome instanceof Outcome.Failure<?> failure && task.index() < 2) {
                    quorum.cancel(failure.exception());
                }
                if (outcome instanceof Outcome.Failure<?>(Job.JobException thrown, _)) {
                    String notes = Stream.of(thrown.getSuppressed()).map(Throwable::getMessage).collect(Collectors.joining(" "));
                    machine.record(Entry.Type.CAUGHT, "", thrown.getMessage() + " " + thrown.member + " " + notes);
                }
            }
        });
        return isRetried ? local.withRetry(RETRY) : local;
    }

    private RemoteFanOut policy(Engine engine) {
        FanOut local = localPolicy();
        return switch (kind) {
            case DEADLINE -> local.withTimeout(Duration.ofMillis(timeoutMillis)).withPartialOnDeadline().on(engine);
            case HEDGED -> local.withHedge(Hedge.after(Duration.ofMillis(100))).on(engine);
            case RESOURCE -> local.on(engine).withResource(Node.RESOURCE, 1);
            case SHARED_LIMIT -> local.on(engine).withSharedLimit("partner", SHARED_LIMIT);
            case TAGGED -> local.on(engine).withTag(members.getFirst());
            case AFFINITY -> local.on(engine).withAffinity(Job::index);
            case RATED -> local.withRate(Rate.of(STARTS_PER_SECOND, Duration.ofSeconds(1))).on(engine);
            case NESTED -> FanOut.limit(1).on(engine);
            default -> local.on(engine);
        };
    }

    private void call(Engine engine) throws Exception {
        RemoteFanOut policy = policy(engine);
        switch (kind) {
            case NESTED -> requireReplies(jobs, localPolicy().map(jobs, job -> policy.map(List.of(job), Job::run).getFirst()));
            case STREAM -> {
                try (Stream<Job.Reply> replies = policy.stream(jobs, Job::run)) {
                    requireReplies(jobs, replies.sorted(Comparator.comparingInt(Job.Reply::index)).toList());
                } catch (RuntimeException e) {
                    throw e.getCause() instanceof Job.DiskFullException checked ? checked : e;
                }
            }
            case QUORUM -> {
                try {
                    List<Job.Reply> replies = quorum.call(() -> policy.quorum(2, jobs, Job::run));
                    requireReplies(jobs.subList(0, 2), replies.stream().sorted(Comparator.comparingInt(Job.Reply::index)).toList());
                } catch (CancelledException e) {
                    requireOutcome(jobs.getFirst(), new Outcome.Failure<>(quorum.cause().orElseThrow(() -> e)));
                }
            }
            case FAIL_FAST -> {
                try {
                    policy.forEach(jobs, Job::run);
                    require(false, "P2: the call has returned though a task failed");
                } catch (Job.PlannedException e) {
                    require(jobs.get(1).name().equals(e.getMessage()), "P2: the failure is " + e);
                }
            }
            case OUTCOMES, DEADLINE, MISFITS, POISON -> {
                List<Outcome<Job.Reply>> outcomes = policy.outcomes(jobs, Job::run);
                require(outcomes.size() == jobs.size(), outcomes.size() + " outcomes for " + jobs.size() + " tasks");
                for (Job job : jobs) {
                    requireOutcome(job, outcomes.get(job.index()));
                }
            }
            default -> requireReplies(jobs, policy.map(jobs, Job::run));
        }
    }

    private void requireReplies(List<Job> expected, List<Job.Reply> replies) throws WrongResult {
        require(replies.size() == expected.size(), replies.size() + " results for " + expected.size() + " tasks");
        for (int i = 0; i < expected.size(); i++) {
            requireReply(expected.get(i), replies.get(i));
        }
    }

    private void requireReply(Job job, Job.Reply reply) throws WrongResult {
        require(reply.call().equals(name) && reply.index() == job.index(), "P7: " + job.name() + " has the result of " + reply.index());
        require(ends.containsKey((long) job.index()), job.name() + " has a result, and no outcome for observers");
        long remaining = reply.remainingMillis();
        boolean knowsDeadline = kind == Kind.DEADLINE ? remaining >= 0 && remaining <= timeoutMillis : remaining < 0;
        require(knowsDeadline, "P9: " + job.name() + " had " + remaining + " ms");
        if (reply.isWhole()) {
            boolean isIntact =
                    kind == Kind.VERSIONS ? reply.luggage() instanceof Machine.Parcel : Objects.deepEquals(reply.luggage(), job.luggage());
            require(isIntact, job.name() + " has another result than it returned");
        } else {
            require(kind == Kind.DEADLINE, job.name() + " has the result of a run that the caller did not cancel");
        }
    }

    private void requireOutcome(Job job, Outcome<Job.Reply> outcome) throws WrongResult, Job.DiskFullException {
        String planned = switch (job.ending()) {
            case THROW -> Job.PlannedException.class.getName() + ": " + job.name();
            case RETURN_HUGE -> "in a heap of";
            case CRASH -> "was abandoned";
            default -> job.luggage() instanceof Machine.Stranger ? "does not have the class" : "";
        };
        switch (outcome) {
            case Outcome.Success<Job.Reply>(Job.Reply reply, _) -> {
                require(planned.isEmpty(), job.name() + " has succeeded, and should fail with " + planned);
                requireReply(job, reply);
            }
            case Outcome.Cancelled<Job.Reply> _ -> require(kind == Kind.DEADLINE, "P6: " + job.name() + " is cancelled");
            case Outcome.Failure<Job.Reply>(Throwable thrown, _) when !planned.isEmpty() && thrown.toString().contains(planned) -> {}
            case Outcome.Failure<Job.Reply>(EngineException thrown, _) -> throw thrown;
            case Outcome.Failure<Job.Reply>(Job.DiskFullException thrown, _) -> throw thrown;
            case Outcome.Failure<Job.Reply>(OutOfMemoryError thrown, _) -> throw thrown;
            case Outcome.Failure<Job.Reply>(Throwable thrown, _) -> require(false, "P6: " + job.name() + " has failed with " + thrown);
        }
    }

    private static void require(boolean holds, String otherwise) throws WrongResult {
        if (!holds) {
            throw new WrongResult(otherwise);
        }
    }
}
