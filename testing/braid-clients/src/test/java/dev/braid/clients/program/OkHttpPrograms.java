package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import okhttp3.Call;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;

/** OkHttp's blocking calls. */
public final class OkHttpPrograms {

    private OkHttpPrograms() {}

    public static OkHttpClient.Builder http1() {
        return new OkHttpClient.Builder().proxy(Proxy.NO_PROXY).connectTimeout(MAX_WAIT).readTimeout(MAX_WAIT).writeTimeout(MAX_WAIT);
    }

    public static OkHttpClient.Builder http2() {
        return http1().protocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE));
    }

    public static Program naive(OkHttpClient.Builder builder, URI uri) {
        Request request = new Request.Builder().url(uri.toString()).build();
        OkHttpClient client = builder.build();
        Callable<String> task = () -> {
            try (Response response = client.newCall(request).execute()) {
                return response.body().string();
            }
        };
        return Program.naive(task, client.connectionPool()::evictAll);
    }

    public static Program documented(OkHttpClient.Builder builder, URI uri) {
        Request request = new Request.Builder().url(uri.toString()).build();

        OkHttpClient client = builder.retryOnConnectionFailure(false).build();
        FanOut policy = FanOut.limit(8).withoutInterrupts().withRetry(RETRY.onCause(IOException.class).on(HttpFailure::isTransient));
        Callable<String> task = () -> {
            Call call = client.newCall(request);
            call.timeout().timeout(Context.current().remainingAtMost(MAX_WAIT).toNanos(), NANOSECONDS);
            try (var _ = Context.current().onCancel(_ -> call.cancel()); Response response = call.execute()) {
                HttpFailure.check(response.code());
                return response.body().string();
            } catch (IOException e) {
                Context.current().throwIfCancelled(); // a cancelled call looks like a network failure
                throw e;
            }
        };
        return new Program(policy, task, client.connectionPool()::evictAll);
    }
}
