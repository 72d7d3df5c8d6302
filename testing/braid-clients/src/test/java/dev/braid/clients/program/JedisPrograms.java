package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;

import dev.braid.FanOut;
import dev.braid.Permits;
import java.net.URI;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisBusyException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Jedis with its connection pool. */
public final class JedisPrograms {

    private JedisPrograms() {}

    public static Program naive(RedisClient client) {
        return Program.naive(() -> client.get("key"), client::close);
    }

    public static Program documented(RedisClient client) {
        Permits connections = Permits.of(client.getPool().getMaxTotal());
        FanOut policy = FanOut.limit(8).withPermits(connections).withRetry(RETRY
                .on(JedisConnectionException.class, JedisBusyException.class)
                .on(e -> e instanceof JedisDataException && e.getMessage().startsWith("LOADING")));
        return new Program(policy, () -> client.get("key"), client::close, connections::waiting);
    }

    public static RedisClient client(URI uri) {
        var config = DefaultJedisClientConfig.builder().timeoutMillis((int) MAX_WAIT.toMillis()).build();
        return RedisClient.builder().hostAndPort(uri.getHost(), uri.getPort()).clientConfig(config).build();
    }
}
