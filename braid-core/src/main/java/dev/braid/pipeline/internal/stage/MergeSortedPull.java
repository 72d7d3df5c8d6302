package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Merges sorted inputs by returning the smallest head element. Holds one element per input, and reads from an input only after that input's
 * head has been emitted.
 */
public final class MergeSortedPull extends Pull {

    private final List<SortedInput> inputs = new ArrayList<>();

    /** The inputs whose next element has not been read yet. */
    private final Deque<SortedInput> unread;

    /**
     * The next element of each input that is not in {@link #unread}. The list is sorted in descending order, so elements are emitted from
     * its end.
     */
    private final List<Head> heads = new ArrayList<>();

    private final Comparator<Head> lastFirst;
    private final OpeningContext ofInputs;

    /** The next element of an input. */
    private record Head(Object element, SortedInput input) {}

    /** An input and its position in the list of inputs. */
    private record SortedInput(int number, Pull pull, ElementFailures failures) {}

    private MergeSortedPull(OpeningContext opening, List<Stage> stages, Comparator<Object> order) {
        this.ofInputs = opening.withOrigin(opening.origin().newInput());
        for (Pull pull : ofInputs.openAll(stages)) {
            inputs.add(new SortedInput(inputs.size(), pull, new ElementFailures("mergeSorted", pull, opening.failureHandling())));
        }
        this.unread = new ArrayDeque<>(inputs);
        this.lastFirst = Comparator.comparing((Head head) -> Ownership.valueOf(head.element), order)
                .thenComparingInt(head -> head.input.number)
                .reversed();
    }

    @SuppressWarnings("unchecked") // the compiler has checked the types where the comparator was passed to the public API
    public static Stage of(List<Stage> inputs, Comparator<?> order) {
        return StageDescription.of("mergeSorted", inputs, (opening, _) -> new MergeSortedPull(opening, inputs, (Comparator<Object>) order));
    }

    @Override
    public Object next() throws Exception {
        while (!unread.isEmpty()) {
            SortedInput input = unread.element();
            Object next = read(input);
            if (next == Signal.END) {
                unread.remove();
                // Close the exhausted input now. Otherwise, a task that feeds it might block forever on a full buffer.
                PipelineCloser.close(input.pull).throwFailure();
            } else if (next instanceof Signal) {
                return next;
            } else {
                try {
                    insert(new Head(next, input));
                } catch (Throwable t) {
                    return input.failures.toSignal(t, next);
                }
                unread.remove();
            }
        }
        if (heads.isEmpty()) {
            return Signal.END;
        }
        Head first = heads.removeLast();
        unread.add(first.input);
        return emit(first.element);
    }

    private Object read(SortedInput input) throws Exception {
        try {
            return input.pull.next();
        } catch (Throwable t) {
            Stream<SortedInput> open = Stream.concat(unread.stream().skip(1), heads.stream().map(Head::input));
            throw StageFailures.sneakyThrow(DrainedInputs.finishAfter(t, ofInputs, open.map(SortedInput::pull).toList()));
        }
    }

    /** Inserts an element in sorted order. The comparator may throw, so the list is modified only after all comparisons. */
    private void insert(Head head) {
        // The search never finds a match, because each input has only one head.
        heads.add(-Collections.binarySearch(heads, head, lastFirst) - 1, head);
    }

    @Override
    public void close(PipelineCloser closing) {
        heads.forEach(head -> closing.release(head.element));
        inputs.forEach(input -> input.pull.close(closing));
    }

    @Override
    public int waiting() {
        return heads.size();
    }
}
