package dev.braid.benchmarks.channel;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;

/** The JDK's blocking queues: one without a buffer, and a bounded one. */
public record QueuePipes(String name) implements PipeFactory<QueuePipes.QueuePipe> {

    /** For capacity 0: sender and receiver wait for each other. */
    public static final QueuePipes SYNCHRONOUS = new QueuePipes("SynchronousQueue");

    /** For other capacities. */
    public static final QueuePipes ARRAY = new QueuePipes("ArrayBlockingQueue");

    @Override
    public QueuePipe newPipe(int capacity) {
        return new QueuePipe(capacity == 0 ? new SynchronousQueue<>() : new ArrayBlockingQueue<>(capacity));
    }

    /** A queue as a pipe. */
    record QueuePipe(BlockingQueue<Integer> queue) implements Pipe {

        @Override
        public void send(Integer element) throws InterruptedException {
            queue.put(element);
        }

        @Override
        public Integer receive() throws InterruptedException {
            return queue.take();
        }
    }
}
