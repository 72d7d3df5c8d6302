package dev.braid.slf4j;

import dev.braid.Observer;
import dev.braid.Propagator;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * An observer that adds run and task names to the {@link MDC}, so that every log line identifies the task that wrote it. It sets these keys
 * while a task function runs:
 * <ul>
 * <li>{@code braid.run}: the policy's name, such as {@code crawl};
 * <li>{@code braid.task}: the policy's name and the task index, such as {@code crawl/17};
 * <li>{@code braid.attempt}: the attempt number, starting at 1, if the policy retries or hedges;
 * <li>{@code braid.hedge}: {@code true} in a hedge, and absent otherwise. A hedge has the same number as the original attempt.
 * </ul>
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(new MdcObserver());
 * }</pre>
 *
 * <p>The keys are set in tasks, forks, parallel pipeline stages and retry listeners. They are absent during backoff, in Braid's own
 * messages, and in threads that a task starts.
 *
 * <p>The previous values are restored afterward, and other keys are left untouched. A nested run sets its own names if its policy also has
 * this observer. This class is stateless and thread-safe.
 */
public final class MdcObserver implements Observer {

    private static final String[] KEYS = {"braid.run", "braid.task", "braid.attempt", "braid.hedge"};

    /** Creates an observer. */
    public MdcObserver() {}

    @Override
    public OfRun observe(Run run) {
        return new RunNames(run.name());
    }

    private record RunNames(String run) implements OfRun {

        @Override
        public OfTask taskStarted(Task task) {
            return new TaskNames(run, task.name());
        }
    }

    private record TaskNames(String run, String task) implements OfTask {

        @Override
        public Propagator.Restore enter() {
            return put(run, task, null, null);
        }

        @Override
        public OfAttempt attemptStarted(Attempt attempt) {
            return new AttemptNames(this, String.valueOf(attempt.number()), attempt.hedge() ? "true" : null);
        }
    }

    private record AttemptNames(TaskNames names, String number, @Nullable String hedge) implements OfAttempt {

        @Override
        public Propagator.Restore enter() {
            return put(names.run, names.task, number, hedge);
        }
    }

    /** Sets the keys to {@code values}, in the order of {@link #KEYS}. A null value removes the key, which an outer run may have set. */
    private static Propagator.Restore put(@Nullable String... values) {
        @Nullable String[] before = Arrays.stream(KEYS).map(MDC::get).toArray(String[]::new);
        set(values);
        return () -> set(before);
    }

    private static void set(@Nullable String[] values) {
        for (int i = 0; i < KEYS.length; i++) {
            if (values[i] == null) {
                MDC.remove(KEYS[i]);
            } else {
                MDC.put(KEYS[i], values[i]);
            }
        }
    }

    @Override
    public String toString() {
        return "MDC";
    }
}
