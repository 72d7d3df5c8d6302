package dev.braid.clients.server;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** A request that a server has received. */
public final class Exchange {

    /** Encodes and sends a reply. */
    interface Sender {
        void send(Reply reply) throws IOException;
    }

    private final Sender sender;
    private final CountDownLatch abandoned = new CountDownLatch(1);

    Exchange(Sender sender) {
        this.sender = sender;
    }

    public void reply(Reply reply) {
        try {
            sender.send(reply);
        } catch (IOException _) {
            abandon();
        }
    }

    /** Waits until the client has closed the connection or reset the stream that carries this request. */
    public void awaitAbandoned() throws InterruptedException {
        abandoned.await();
    }

    public boolean isAbandoned() {
        return abandoned.getCount() == 0;
    }

    void abandon() {
        abandoned.countDown();
    }
}
