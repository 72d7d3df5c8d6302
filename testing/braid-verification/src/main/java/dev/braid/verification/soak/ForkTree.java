package dev.braid.verification.soak;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs the tasks of a {@link Shape} as a binary tree of forks, in which each task forks its two children. */
final class ForkTree {

    private final Shape shape;

    /** The fork for each task. If the parent task has several attempts, the element is written by whichever attempt creates the fork. */
    private final AtomicReferenceArray<@Nullable Fork<Integer>> forks;

    private final AtomicReferenceArray<@Nullable Boolean> claimed; // true once an attempt of the parent task has forked the task

    ForkTree(Shape shape) {
        this.shape = shape;
        this.forks = new AtomicReferenceArray<>(shape.tasks());
        this.claimed = new AtomicReferenceArray<>(shape.tasks());
    }

    /** Runs the scope. Returns the outcomes of its forks if the shape specifies {@link Shape.End#SETTLED}, and null otherwise. */
    @Nullable Object run(FanOut policy, TaskFunction<Integer, Integer, Exception> function) throws Exception {
        return policy.<@Nullable Object, Exception>scope((Scope<Exception> scope) -> {
            fork(scope, 0, function);
            switch (shape.end()) {
                case NOT_JOINED, CANCELLED -> {}
                case JOINED -> scope.join();
                case SETTLED -> {
                    scope.joinOutcomes(all()); // these tasks may fork more tasks, so a second join is needed
                    return scope.joinOutcomes(all());
                }
            }
            return null;
        });
    }

    private void fork(Scope<Exception> scope, int task, TaskFunction<Integer, Integer, Exception> function) {
        if (task < shape.tasks() && claimed.compareAndSet(task, null, true)) {
            Fork<Integer> made = scope.<Integer, Integer>fork(task, given -> {
                fork(scope, 2 * given + 1, function);
                fork(scope, 2 * given + 2, function);
                if (shape.end() == Shape.End.CANCELLED && new SplittableRandom(shape.seed() ^ given).nextInt(20) == 0) {
                    scope.cancel(new CancelledException("cancelled by task " + given));
                }
                return function.apply(given);
            });
            forks.set(task, made);
        }
    }

    /** Returns all forks. The list is complete only when no task is running, because each fork is recorded just after it is created. */
    List<Fork<Integer>> all() {
        return IntStream.range(0, shape.tasks()).mapToObj(forks::get).<Fork<Integer>>mapMulti((fork, to) -> {
            if (fork != null) {
                to.accept(fork);
            }
        }).toList();
    }

    Optional<Fork<Integer>> of(int task) {
        return Optional.ofNullable(forks.get(task));
    }
}
