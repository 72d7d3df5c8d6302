package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.clients.program.ApachePrograms;
import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.Http1;
import dev.braid.clients.server.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.io.ConnectionEndpoint;
import org.apache.hc.client5.http.io.LeaseRequest;
import org.apache.hc.core5.util.Timeout;
import org.junit.jupiter.api.Test;

/**
 * Tests the race in which Apache's pool hands a connection to a waiter that was just interrupted. Also tests that using permits prevents
 * this race.
 */
class ApachePoolTest {

    private final CompletableFuture<Boolean> queued = new CompletableFuture<>();
    private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private final PausingPool pool = new PausingPool();

    @Test
    void an_interrupted_wait_for_the_pool_leaks_a_connection() throws Exception {
        try (var fixture = new Fixture(Http1.TEXT, uri -> ApachePrograms.naive(pool, uri))) {
            Future<String> holder = fixture.startCall(Context.current());
            Exchange held = fixture.script.awaitRequest();
            CancellableContext context = Context.current().withCancel();
            Future<String> waiter = fixture.startCall(context);
            queued.get();

            context.cancel();
            interrupted.get();
            held.reply(Reply.OK);
            assertThat(holder.get()).isEqualTo("ok");
            resumed.complete(true);

            assertThatThrownBy(waiter::get).cause().isInstanceOf(CancelledException.class);
            assertThat(pool.getTotalStats().getLeased()).isOne();
        }
    }

    @Test
    void with_permits_no_task_waits_for_the_pool() throws Exception {
        resumed.complete(true);
        try (var fixture = new Fixture(Http1.TEXT, uri -> ApachePrograms.documented(pool, uri))) {
            CancellableContext context = Context.current().withCancel();
            Future<String> holder = fixture.startCall(Context.current());
            Exchange held = fixture.script.awaitRequest();
            Future<String> waiter = fixture.startCall(context);
            while (!queued.isDone() && fixture.program.waitingForPermits().getAsInt() == 0) {
                Thread.sleep(1); // poll, because Permits has no callback for a new waiter
            }

            context.cancel();
            assertThatThrownBy(waiter::get).cause().isInstanceOf(CancelledException.class);
            held.reply(Reply.OK);

            assertThat(holder.get()).isEqualTo("ok");
            assertThat(queued).isNotDone();
            assertThat(pool.getTotalStats().getLeased()).isZero();
        }
    }

    /** A pool of one connection. It pauses an interrupted waiter just before the waiter leaves the queue, as a scheduler might. */
    private final class PausingPool extends PoolingHttpClientConnectionManager {

        PausingPool() {
            setDefaultMaxPerRoute(1);
        }

        @Override
        public LeaseRequest lease(String id, HttpRoute route, Timeout requestTimeout, Object state) {
            LeaseRequest request = super.lease(id, route, requestTimeout, state);
            if (getTotalStats().getPending() > 0) {
                queued.complete(true);
            }
            return new LeaseRequest() {
                @Override
                public ConnectionEndpoint get(Timeout timeout) throws InterruptedException, ExecutionException, TimeoutException {
                    return request.get(timeout);
                }

                @Override
                public boolean cancel() {
                    interrupted.complete(true);
                    resumed.join();
                    return request.cancel();
                }
            };
        }
    }
}
