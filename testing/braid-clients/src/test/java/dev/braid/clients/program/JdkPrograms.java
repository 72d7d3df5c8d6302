package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.Callable;

/** The JDK's {@code HttpClient}, called asynchronously. */
public final class JdkPrograms {

    private JdkPrograms() {}

    public static HttpRequest.Builder get(URI uri) {
        return HttpRequest.newBuilder(uri);
    }

    public static HttpRequest.Builder post(URI uri) {
        return HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString("body"));
    }

    public static Program naive(HttpRequest.Builder request) {
        HttpClient client = HttpClient.newHttpClient();
        return Program.naive(() -> Context.await(client.sendAsync(request.build(), BodyHandlers.ofString())).body(), client::shutdownNow);
    }

    public static Program documented(HttpRequest.Builder request) {
        HttpClient client = HttpClient.newHttpClient();

        FanOut policy = FanOut.limit(8).withRetry(RETRY.onCause(IOException.class).on(HttpFailure::isTransient));
        Callable<String> task = () -> {
            HttpRequest timed = request.copy().timeout(Context.current().remainingAtMost(MAX_WAIT).plusMillis(1)).build();
            HttpResponse<String> response = Context.await(client.sendAsync(timed, BodyHandlers.ofString()));
            HttpFailure.check(response.statusCode());
            return response.body();
        };
        return new Program(policy, task, client::shutdownNow);
    }
}
