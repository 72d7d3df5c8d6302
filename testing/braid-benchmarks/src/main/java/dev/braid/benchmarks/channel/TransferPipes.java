package dev.braid.benchmarks.channel;

import java.util.concurrent.LinkedTransferQueue;

/** Creates pipes that use {@code LinkedTransferQueue.transfer}. The queue cannot be bounded, so only unbuffered pipes are supported. */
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

    /** A pipe backed by a transfer queue. */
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
