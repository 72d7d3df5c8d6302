package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.clients.program.JedisPrograms;
import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.Reply;
import dev.braid.clients.server.Resp;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.util.Pool;

/** Tests what happens to a waiting caller when the task that holds Jedis's only connection is cancelled. */
class JedisPoolTest {

    private final Semaphore handshakes = new Semaphore(1);
    private final CompletableFuture<Pool<?>> pool = new CompletableFuture<>();

    @Test
    void a_caller_waiting_for_the_pool_stays_blocked_although_no_connection_is_in_use() throws Exception {
        try (var fixture = new Fixture(this::serve, uri -> JedisPrograms.naive(client(uri)))) {
            Future<String> waiter = cancelHolderWithWaiter(fixture);

            assertThat(waiter).isNotDone();
            assertThat(pool.get().getNumWaiters()).isOne();
            assertThat(pool.get().getNumActive() + pool.get().getNumIdle()).isZero();
        }
    }

    @Test
    void a_caller_that_waits_for_a_permit_proceeds() throws Exception {
        try (var fixture = new Fixture(this::serve, uri -> JedisPrograms.documented(client(uri)))) {
            Future<String> waiter = cancelHolderWithWaiter(fixture);

            assertThat(pool.get().getNumWaiters()).isZero();
            fixture.script.awaitRequest().reply(Reply.OK);
            assertThat(waiter.get()).isEqualTo("ok");
        }
    }

    /** Delays new connections, as a network does. On loopback, an interrupted thread could otherwise connect without ever blocking. */
    private void serve(Socket socket, Consumer<Exchange> requests) throws IOException {
        handshakes.acquireUninterruptibly();
        new Resp().serve(socket, requests);
    }

    private RedisClient client(URI uri) {
        RedisClient client = JedisPrograms.client(uri);
        client.getPool().setMaxTotal(1);
        client.getPool().setDurationBetweenEvictionRuns(Duration.ZERO); // disables the evictor thread, which would modify the pool
        pool.complete(client.getPool());
        return client;
    }

    private Future<String> cancelHolderWithWaiter(Fixture fixture) throws Exception {
        CancellableContext context = Context.current().withCancel();
        Future<String> holder = fixture.startCall(context);
        fixture.script.awaitRequest();
        Future<String> waiter = fixture.startCall(Context.current());
        while (!waiter.isDone() && pool.get().getNumWaiters() + fixture.program.waitingForPermits().getAsInt() == 0) {
            Thread.sleep(1); // poll, because neither the pool nor Permits has a callback for a new waiter
        }
        context.cancel();
        assertThatThrownBy(holder::get).cause().isInstanceOf(CancelledException.class);
        handshakes.release(2); // one for the pool's failed replacement connection, and one for the waiter's connection
        return waiter;
    }
}
