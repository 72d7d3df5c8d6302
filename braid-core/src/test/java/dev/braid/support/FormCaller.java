package dev.braid.support;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls a form that is chosen at runtime. The property tests and the soak test both use this class.
 *
 * @param quorumSize the number of results that {@code quorum} waits for
 * @param collector the collector that is passed to {@code collect}
 * @param streamReader reads and closes the stream that {@code stream} returns
 */
public record FormCaller<R extends @Nullable Object>(
        FanOut policy,
        TaskFunction<Integer, R, Exception> function,
        int quorumSize,
        Collector<R, ?, List<R>> collector,
        Function<Stream<R>, List<R>> streamReader) {

    /** The forms that apply one function to many tasks. */
    public enum Form {
        MAP,
        FOR_EACH,
        OUTCOMES,
        FIRST_SUCCESS,
        QUORUM,
        COLLECT,
        STREAM
    }

    /** Calls {@code form} on a list of tasks, and returns its result, or null for {@code forEach}. */
    public @Nullable Object call(Form form, List<Integer> tasks) throws Exception {
        return switch (form) {
            case MAP -> policy.map(tasks, function);
            case FOR_EACH -> {
                policy.forEach(tasks, function::apply);
                yield null;
            }
            case OUTCOMES -> policy.outcomes(tasks, function);
            case FIRST_SUCCESS -> policy.firstSuccess(tasks, function);
            case QUORUM -> policy.quorum(quorumSize, tasks, function);
            case COLLECT -> policy.collect(tasks, function, collector);
            case STREAM -> streamReader.apply(policy.stream(tasks, function));
        };
    }

    /** Calls {@code form} on an iterator of tasks, and returns its result, or null for {@code forEach}. */
    public @Nullable Object call(Form form, Iterator<Integer> tasks) throws Exception {
        return switch (form) {
            case MAP -> policy.map(tasks, function);
            case FOR_EACH -> {
                policy.forEach(tasks, function::apply);
                yield null;
            }
            case OUTCOMES -> policy.outcomes(tasks, function);
            case FIRST_SUCCESS -> policy.firstSuccess(tasks, function);
            case QUORUM -> policy.quorum(quorumSize, tasks, function);
            case COLLECT -> policy.collect(tasks, function, collector);
            case STREAM -> streamReader.apply(policy.stream(tasks, function));
        };
    }

    /** Calls {@code form} on a stream of tasks, and returns its result, or null for {@code forEach}. */
    public @Nullable Object call(Form form, Stream<Integer> tasks) throws Exception {
        return switch (form) {
            case MAP -> policy.map(tasks, function);
            case FOR_EACH -> {
                policy.forEach(tasks, function::apply);
                yield null;
            }
            case OUTCOMES -> policy.outcomes(tasks, function);
            case FIRST_SUCCESS -> policy.firstSuccess(tasks, function);
            case QUORUM -> policy.quorum(quorumSize, tasks, function);
            case COLLECT -> policy.collect(tasks, function, collector);
            case STREAM -> streamReader.apply(policy.stream(tasks, function));
        };
    }
}
