package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.clients.program.OkHttpPrograms;
import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.Http2;
import dev.braid.clients.server.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.junit.jupiter.api.Test;

/** Tests what cancelling a blocked HTTP/2 upload does to another request on the same connection. */
class OkHttpUploadTest {

    /** A request body that is larger than the socket buffers. */
    private static final RequestBody UPLOAD = RequestBody.create(new byte[64 << 20]);

    private final AtomicInteger calls = new AtomicInteger();
    private final CompletableFuture<Thread> uploader = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private final OkHttpClient.Builder client = OkHttpPrograms.http2().addInterceptor(this::uploadInSecondCall);
    private final Http2 stallingServer = new Http2(resumed::join);

    @Test
    void an_interrupt_closes_the_shared_connection() throws Exception {
        try (var fixture = new Fixture(stallingServer, uri -> OkHttpPrograms.naive(client, uri))) {
            Future<String> unrelated = fixture.startCall(Context.current());
            Exchange inFlight = fixture.script.awaitRequest();

            cancelBlockedUpload(fixture);

            inFlight.awaitAbandoned();
            fixture.script.awaitRequest().reply(Reply.LATE);
            assertThat(unrelated.get()).as("the reply to a retry").isEqualTo("late");
        }
    }

    @Test
    void cancelling_the_call_leaves_the_shared_connection_open() throws Exception {
        try (var fixture = new Fixture(stallingServer, uri -> OkHttpPrograms.documented(client, uri))) {
            Future<String> unrelated = fixture.startCall(Context.current());
            Exchange inFlight = fixture.script.awaitRequest();
            fixture.script.plan(1, Reply.LATE); // in case the unrelated request is retried

            cancelBlockedUpload(fixture);

            inFlight.reply(Reply.OK);
            assertThat(unrelated.get()).isEqualTo("ok");
        }
    }

    private Response uploadInSecondCall(Interceptor.Chain chain) throws IOException {
        if (calls.incrementAndGet() != 2) {
            return chain.proceed(chain.request());
        }
        uploader.complete(Thread.currentThread());
        return chain.proceed(chain.request().newBuilder().post(UPLOAD).build());
    }

    private void cancelBlockedUpload(Fixture fixture) throws Exception {
        CancellableContext context = Context.current().withCancel();
        Future<String> upload = fixture.startCall(context);
        while (!upload.isDone() && !isBlockedOnSocket(uploader.get())) {
            Thread.sleep(1); // poll, because nothing signals that the socket buffer is full
        }
        context.cancel();
        resumed.complete(true);
        assertThatThrownBy(upload::get).cause().isInstanceOf(CancelledException.class);
    }

    /** OkHttp reads on its own thread, so a task can block on the socket only to write. */
    private static boolean isBlockedOnSocket(Thread thread) {
        return Arrays.toString(thread.getStackTrace()).contains("NioSocketImpl.park");
    }
}
