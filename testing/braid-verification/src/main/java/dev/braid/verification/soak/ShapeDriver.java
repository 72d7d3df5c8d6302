package dev.braid.verification.soak;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.support.FormCaller;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Executes a {@link Shape}, either as a tree of forks or with a source that sleeps at random. */
final class ShapeDriver {

    /** The message of the exception that a source throws when it is interrupted while sleeping. */
    static final String SOURCE_INTERRUPTED = "the source was interrupted";

    private final Shape shape;
    private final ForkTree forks;

    ShapeDriver(Shape shape) {
        this.shape = shape;
        this.forks = new ForkTree(shape);
    }

    /** Returns the forks that {@link #run} created, if the shape is a scope. */
    ForkTree forks() {
        return forks;
    }

    @Nullable Object run(FanOut policy, TaskFunction<Integer, Integer, Exception> function) throws Exception {
        if (shape.form() == Shape.Form.SCOPE) {
            return forks.run(policy, function);
        }
        var form = FormCaller.Form.valueOf(shape.form().name());
        var caller = new FormCaller<Integer>(policy, function, shape.wanted(), Collectors.toList(), ShapeDriver::read);
        return switch (shape.input()) {
            case COLLECTION -> caller.call(form, tasks().toList());
            case ITERATOR -> caller.call(form, tasks().iterator());
            case STREAM -> caller.call(form, tasks());
        };
    }

    private static List<Integer> read(Stream<Integer> results) {
        try (results) {
            return results.toList();
        }
    }

    private Stream<Integer> tasks() {
        var random = new SplittableRandom(shape.seed());
        return IntStream.range(0, shape.tasks()).peek(task -> {
            if (random.nextInt(100) < shape.slow()) {
                try {
                    Thread.sleep(1 + random.nextInt(3));
                } catch (InterruptedException e) {
                    throw new IllegalStateException(SOURCE_INTERRUPTED, e);
                }
            }
        }).boxed();
    }
}
