package dev.braid.clients.server;

import static java.util.Collections.nCopies;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the requests that a server receives, and determines the server's replies. Once the planned replies are used up, requests are held
 * until the test replies to them.
 */
public final class Script {

    private final Queue<Reply> planned = new LinkedBlockingQueue<>();
    private final BlockingQueue<Exchange> held = new LinkedBlockingQueue<>();

    /** Incremented by the server before it replies, so the count includes every request whose reply a client has seen. */
    private final AtomicInteger requests = new AtomicInteger();

    public void plan(int times, Reply reply) {
        planned.addAll(nCopies(times, reply));
    }

    public Exchange awaitRequest() throws InterruptedException {
        return held.take();
    }

    public int requests() {
        return requests.get();
    }

    void receive(Exchange exchange) {
        requests.incrementAndGet();
        Optional.ofNullable(planned.poll()).ifPresentOrElse(exchange::reply, () -> held.add(exchange));
    }
}
