package dev.braid.benchmarks.channel;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;

/** Creates pipes backed by the JDK's blocking queues. */
public record QueuePipes(String name) implements PipeFactory<QueuePipes.QueuePipe> {

    /** The factory for unbuffered pipes (capacity 0). */
    public static final QueuePipes SYNCHRONOUS = new QueuePipes("SynchronousQueue");

    /** The factory for buffered pipes. */
    public static final QueuePipes ARRAY = new QueuePipes("ArrayBlockingQueue");

    @Override
    public QueuePipe newPipe(int capacity) {
        return new QueuePipe(capacity == 0 ? new SynchronousQueue<>() : new ArrayBlockingQueue<>(capacity));
    }

    /** A pipe backed by a blocking queue. */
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
