package dev.braid.channel;

import java.util.List;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.execution.ResultWithClock;
import org.jetbrains.kotlinx.lincheck.util.ValueResult;
import org.jetbrains.lincheck.datastructures.verifier.CachedVerifier;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a sequential ordering of the calls that is consistent with their reported effects. Unlike Lincheck's own verifier, this
 * class allows a call to have several possible effects, as a select does. This class also treats a matching send and receive on an
 * unbuffered channel as a single step, so the two calls must have overlapped.
 */
public final class CallOrderVerifier extends CachedVerifier {

    private final Class<?> channels;

    public CallOrderVerifier(Class<?> channels) {
        this.channels = channels;
    }

    @Override
    public boolean verifyResultsImpl(ExecutionScenario scenario, ExecutionResult results) {
        List<List<ResultWithClock>> threads = results.getThreadsResultsWithClock();
        return existsOrder(threads, new int[threads.size()], initialState());
    }

    private TwoChannelsSpec initialState() {
        try {
            return (TwoChannelsSpec) channels.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    /**
     * Whether a valid order exists for the remaining calls.
     *
     * @param done how many calls of each thread have already been ordered
     */
    private static boolean existsOrder(List<List<ResultWithClock>> threads, int[] done, TwoChannelsSpec state) {
        boolean allDone = true;
        for (int thread = 0; thread < done.length; thread++) {
            String effect = next(threads, done, thread);
            allDone &= done[thread] == threads.get(thread).size();
            if (effect == null) {
                continue;
            }
            TwoChannelsSpec after = state.after(effect);
            if (after != null && existsOrder(threads, advance(done, thread), after)) {
                return true;
            }
            for (int other = 0; other < done.length; other++) {
                String otherEffect = other == thread ? null : next(threads, done, other);
                if (otherEffect != null
                        && state.canMeet(effect, otherEffect)
                        && existsOrder(threads, advance(advance(done, thread), other), state)) {
                    return true;
                }
            }
        }
        return allDone;
    }

    /** Returns the effect of a thread's next call, or null if the thread has no more calls or another thread's call must come first. */
    private static @Nullable String next(List<List<ResultWithClock>> threads, int[] done, int thread) {
        if (done[thread] == threads.get(thread).size()) {
            return null;
        }
        ResultWithClock result = threads.get(thread).get(done[thread]);
        for (int other = 0; other < done.length; other++) {
            if (result.getClockOnStart().get(other) > done[other]) {
                return null;
            }
        }
        return result.getResult() instanceof ValueResult value ? String.valueOf(value.getValue()) : "threw";
    }

    private static int[] advance(int[] done, int thread) {
        int[] after = done.clone();
        after[thread]++;
        return after;
    }
}
