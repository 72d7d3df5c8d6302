package dev.braid.view.ledger;

import dev.braid.Context;
import dev.braid.TaskTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Implements a scenario's tasks and records what they actually did. Requires virtual time, where only one thread runs at a time. */
final class Ledger {

    static final int BUSY = 503;

    /** The behavior of one attempt. */
    enum Step {
        RETURN,
        RETURN_BUSY,
        THROW,
        HANG
    }

    /** Decides what an attempt does; {@code attempt} counts from 1. */
    interface Script {
        Step of(int row, int attempt);
    }

    private enum Ending {
        RETURNED,
        RETURNED_BUSY,
        THREW,
        CANCELLED
    }

    private final Script script;
    private final Map<Integer, Integer> attempts = new HashMap<>();
    private final Map<Integer, List<Ending>> endings = new HashMap<>();
    private long malformed;

    Ledger(Script script) {
        this.script = script;
    }

    int parse(int row, boolean isMalformed) {
        if (isMalformed) {
            malformed++;
            throw new NumberFormatException("row " + row);
        }
        return row;
    }

    int work(int row) throws IOException, InterruptedException {
        Step step = script.of(row, attempts.merge(row, 1, Integer::sum));
        Ending ending = Ending.THREW;
        try {
            Context.sleep(step == Step.HANG ? Duration.ofDays(1) : Duration.ofMillis(700 + row));
            if (step == Step.THROW) {
                throw new IOException("row " + row + " was refused");
            }
            ending = step == Step.RETURN_BUSY ? Ending.RETURNED_BUSY : Ending.RETURNED;
            return step == Step.RETURN_BUSY ? BUSY : row;
        } catch (InterruptedException | RuntimeException e) {
            ending = Context.current().cause().orElse(e) instanceof TaskTimeoutException ? Ending.THREW : Ending.CANCELLED;
            throw e;
        } finally {
            endings.computeIfAbsent(row, _ -> new ArrayList<>()).add(ending);
        }
    }

    /** Returns the actual outcome counts. If {@code isBusyFailure} is true, a task whose final result is BUSY counts as failed. */
    Tally tally(boolean isBusyFailure) {
        long busy = count(Ending.RETURNED_BUSY);
        return new Tally(
                count(Ending.RETURNED),
                isBusyFailure ? 0 : busy,
                count(Ending.THREW) + (isBusyFailure ? busy : 0),
                count(Ending.CANCELLED),
                malformed);
    }

    /**
     * Counts the tasks with the given outcome. A task normally has the outcome of its last attempt, but any successful attempt takes
     * precedence, because the losing attempt of a hedged task finishes last.
     */
    private long count(Ending wanted) {
        return endings.values().stream().filter(all -> (all.contains(Ending.RETURNED) ? Ending.RETURNED : all.getLast()) == wanted).count();
    }

    /** Returns how many attempts were retries or hedges. */
    long extraAttempts() {
        return attempts.values().stream().mapToLong(count -> count - 1).sum();
    }

    /** Returns how many tasks succeeded after being retried or hedged. */
    long succeededLater() {
        return endings.values().stream().filter(all -> all.size() > 1 && all.contains(Ending.RETURNED)).count();
    }
}
