package dev.braid.verification.soak;

import dev.braid.FanOut;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * The randomly generated parameters of one run. Times are in milliseconds, with 0 meaning none. Chances are percentages per task.
 *
 * @param seed the seed of this shape and of its tasks' behavior
 * @param limit the concurrency limit; 0 for unlimited
 * @param allMeet whether all tasks wait for one another
 * @param groupGap the number of ordinary tasks between groups, or 0 for no groups; a group consists of {@code limit} tasks that wait for
 *     one another
 * @param fails the chance that a task throws an exception
 * @param errors the chance that a task throws an Error
 * @param deaf the chance that a task ignores interrupts for a while
 * @param nests the chance that a task starts a nested run
 * @param sleeps the chance that a task sleeps
 * @param slow the chance that the source sleeps before a task
 * @param cancelAt when the run's context is cancelled from outside; -1 to cancel before the call
 * @param interruptAt when the caller is interrupted
 * @param end how a scope ends
 */
record Shape(
        long seed,
        Form form,
        Input input,
        int tasks,
        int limit,
        boolean threadPerTask,
        boolean interrupts,
        boolean allMeet,
        int groupGap,
        int window,
        int timeout,
        int taskTimeout,
        Observing observing,
        int fails,
        int errors,
        int deaf,
        int nests,
        int sleeps,
        int slow,
        int cancelAt,
        int interruptAt,
        End end,
        PolicyShape policies) {

    enum Form {
        MAP,
        FOR_EACH,
        OUTCOMES,
        FIRST_SUCCESS,
        QUORUM,
        COLLECT,
        STREAM,
        SCOPE;

        boolean isFailFast() {
            return this == MAP || this == FOR_EACH || this == COLLECT || this == STREAM;
        }

        /** Returns whether this form starts tasks regardless of whether earlier tasks have produced their results. */
        boolean startsAllTasks() {
            return this == MAP || this == FOR_EACH || this == OUTCOMES;
        }

        boolean isQuorum() {
            return this == FIRST_SUCCESS || this == QUORUM;
        }
    }

    enum Input {
        COLLECTION,
        ITERATOR,
        STREAM
    }

    enum Observing {
        NOBODY,
        COUNTS,
        THROWS
    }

    /** How a scope ends. */
    enum End {
        NOT_JOINED,
        JOINED,
        SETTLED,
        CANCELLED
    }

    /** Generates the shape for the given seed. */
    static Shape of(long seed) {
        return draw(seed, 2_000, 10, true);
    }

    /**
     * Generates the shape of a run nested in one of this run's tasks. Nested runs are kept small so that the soak test completes many runs.
     */
    Shape nested(long seed) {
        return draw(seed, 8, nests / 2, false);
    }

    private static Shape draw(long seed, int maxTasks, int nests, boolean outermost) {
        var random = new SplittableRandom(seed);
        Form form = Form.values()[random.nextInt(Form.values().length)];
        Input input = Input.values()[random.nextInt(Input.values().length)];
        int limit = random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(16);
        boolean allMeet = limit == 0 && random.nextInt(8) == 0;
        int minTasks = form.isQuorum() ? 1 : 0;
        int tasks = minTasks + random.nextInt(random.nextInt(4) == 0 ? maxTasks : Math.min(maxTasks, 40));
        boolean grouped = limit != 0 && form.startsAllTasks() && random.nextInt(4) == 0;
        int groupGap = grouped ? 1 + random.nextInt(100) : 0;
        if (grouped) {
            tasks -= tasks % (groupGap + limit); // so that every group is complete
        }
        int slow = input == Input.COLLECTION ? 0 : rarely(random, 3);
        Observing observing = Observing.values()[Math.max(0, random.nextInt(8) - 5)];
        return new Shape(
                seed,
                form,
                input,
                tasks,
                limit,
                random.nextInt(6) == 0,
                random.nextInt(6) != 0,
                allMeet,
                groupGap,
                rarely(random, 20),
                rarely(random, 40),
                rarely(random, 20),
                observing,
                rarely(random, 4),
                rarely(random, 2),
                rarely(random, 3),
                tasks > 100 ? 0 : nests,
                random.nextInt(2) == 0 ? 0 : random.nextInt(tasks > 100 ? 4 : 60),
                slow,
                random.nextInt(24) == 0 ? -1 : rarely(random, 20),
                rarely(random, 20),
                End.values()[random.nextInt(End.values().length)],
                PolicyShape.draw(random, allMeet || groupGap > 0, outermost && tasks <= 200));
    }

    private static int rarely(SplittableRandom random, int max) {
        return random.nextInt(6) == 0 ? 1 + random.nextInt(max) : 0;
    }

    /** Returns how many successes a quorum needs. */
    int wanted() {
        return form == Form.FIRST_SUCCESS ? 1 : Math.max(1, tasks / 2);
    }

    /**
     * Returns the size of a group of tasks that wait for one another. This is either the total number of tasks or the concurrency limit.
     */
    int groupSize() {
        return allMeet ? tasks : limit;
    }

    /** Returns the number of groups whose tasks wait for one another. */
    int groups() {
        return tasks > 0 && (allMeet || groupGap > 0) ? tasks / (groupGap + groupSize()) : 0;
    }

    boolean isInGroup(int task) {
        return groups() > 0 && task % (groupGap + groupSize()) >= groupGap;
    }

    /** Returns the index of a task's group. */
    int group(int task) {
        return task / (groupGap + groupSize());
    }

    FanOut policy() {
        FanOut policy = limit == 0 ? FanOut.unlimited() : FanOut.limit(limit);
        policy = policy.withName("soak-" + form);
        if (threadPerTask) {
            policy = policy.threadPerTask();
        }
        if (!interrupts) {
            policy = policy.withoutInterrupts();
        }
        if (window != 0) {
            policy = policy.withWindow(window);
        }
        if (timeout != 0) {
            policy = policy.withTimeout(Duration.ofMillis(timeout));
        }
        if (taskTimeout != 0) {
            policy = policy.withTaskTimeout(Duration.ofMillis(taskTimeout));
        }
        return policies.applyTo(policy);
    }
}
