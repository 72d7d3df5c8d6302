package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;

import dev.braid.Context;
import dev.braid.FanOut;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisBusyException;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisLoadingException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.Callable;

/** Lettuce, with one connection that all tasks share. */
public final class LettucePrograms {

    private LettucePrograms() {}

    public static Program naive(URI uri) {
        RedisClient client = client(uri);
        StatefulRedisConnection<String, String> connection = client.connect();
        return Program.naive(() -> connection.sync().get("key"), client::close);
    }

    public static Program documented(ClientOptions options, URI uri) {
        RedisClient client = client(uri);
        client.setOptions(options);
        StatefulRedisConnection<String, String> connection = client.connect();

        FanOut policy = FanOut.limit(8).withRetry(RETRY.onCause(IOException.class, RedisLoadingException.class, RedisBusyException.class));
        Callable<String> task = () -> Context.await(connection.async().get("key"));
        return new Program(policy, task, client::close);
    }

    private static RedisClient client(URI uri) {
        return RedisClient.create(RedisURI.Builder.redis(uri.getHost(), uri.getPort()).withTimeout(MAX_WAIT).build());
    }
}
