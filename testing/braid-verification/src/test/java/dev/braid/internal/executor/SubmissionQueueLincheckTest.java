package dev.braid.internal.executor;

import dev.braid.verification.Linearizability;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Test;

/** Compares an executor's task queue with a sequential model. */
class SubmissionQueueLincheckTest {

    /** The number of tasks that are queued initially, so that any thread can try to remove them. */
    private static final int KNOWN = 3;

    @Test
    void each_task_is_taken_or_removed_once_and_in_order() {
        Linearizability.check(Concurrent.class, Sequential.class);
    }

    private static final class NumberedTask extends SubmissionQueue.Submission {
        final int number;

        NumberedTask(int number) {
            this.number = number;
        }
    }

    public static class Concurrent {
        private final SubmissionQueue<NumberedTask> queue = new SubmissionQueue<>(false);
        private final List<NumberedTask> known = IntStream.range(0, KNOWN).mapToObj(NumberedTask::new).toList();

        public Concurrent() {
            known.forEach(queue::add);
        }

        @Operation
        public boolean add(@Param(gen = IntGen.class, conf = "10:99") int number) {
            return queue.add(new NumberedTask(number));
        }

        @Operation
        public int take() {
            NumberedTask task = queue.take();
            if (task == null) {
                return -1;
            }
            queue.countEnded();
            return task.number;
        }

        @Operation
        public boolean remove(@Param(gen = IntGen.class, conf = "0:2") int number) {
            return queue.remove(known.get(number));
        }

        @Operation
        public void close() {
            queue.close();
        }

        @Operation
        public void closeIfIdle() {
            queue.closeIfIdle();
        }

        @Operation
        public boolean isExhausted() {
            return queue.isExhausted();
        }
    }

    public static class Sequential {
        private final Deque<Integer> queue = new ArrayDeque<>(IntStream.range(0, KNOWN).boxed().toList());
        private boolean closed;

        public boolean add(int number) {
            return !closed && queue.add(number);
        }

        public int take() {
            return queue.isEmpty() ? -1 : queue.poll();
        }

        public boolean remove(int number) {
            return queue.remove(number);
        }

        public void close() {
            closed = true;
        }

        public void closeIfIdle() {
            closed |= queue.isEmpty();
        }

        public boolean isExhausted() {
            return closed && queue.isEmpty();
        }
    }
}
