package dev.braid.benchmarks.channel;

import java.util.concurrent.LinkedTransferQueue;

/** Uses {@code LinkedTransferQueue} by {@code transfer}. The queue has no bound, so it takes part only without a buffer. */
public final class TransferPipes implements PipeFactory<TransferPipes.TransferPipe> {

    @Override
    public String name() {
        return "LinkedTransferQueue";
    }

    @Override
    public TransferPipe newPipe(int capacity) {
        if (capacity > 0) {
            throw new IllegalArgumentException(name() + " has no bound");
        }
        return new TransferPipe(new LinkedTransferQueue<>());
    }

    /** A queue as a pipe. */
    record TransferPipe(LinkedTransferQueue<Integer> queue) implements Pipe {

        @Override
        public void send(Integer element) throws InterruptedException {
            queue.transfer(element);
        }

        @Override
        public Integer receive() throws InterruptedException {
            return queue.take();
        }
    }
}
