package dev.braid.clients;

import static dev.braid.clients.Variant.NAIVE;

import dev.braid.clients.program.ApachePrograms;
import dev.braid.clients.program.AwsPrograms;
import dev.braid.clients.program.GrpcPrograms;
import dev.braid.clients.program.JdkPrograms;
import dev.braid.clients.program.JedisPrograms;
import dev.braid.clients.program.LangChain4jPrograms;
import dev.braid.clients.program.LettucePrograms;
import dev.braid.clients.program.OkHttpPrograms;
import dev.braid.clients.program.OpenAiPrograms;
import dev.braid.clients.program.Program;
import dev.braid.clients.server.Grpc;
import dev.braid.clients.server.Http1;
import dev.braid.clients.server.Http2;
import dev.braid.clients.server.Resp;
import dev.braid.clients.server.WireProtocol;
import io.lettuce.core.ClientOptions;
import java.io.IOException;
import java.net.URI;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;

/**
 * The client libraries that {@link ContractTest} covers. {@link #toString} returns the client's row heading in the request table of
 * results.md.
 */
enum Client {
    JDK_GET("JDK, GET"),
    JDK_POST("JDK, POST"),
    GRPC("gRPC"),
    OKHTTP_1("OkHttp, HTTP/1.1"),
    OKHTTP_2("OkHttp, HTTP/2"),
    APACHE("Apache"),
    AWS("AWS SDK"),
    OPENAI("OpenAI SDK"),
    LANGCHAIN4J("LangChain4j"),
    JEDIS("Jedis"),
    LETTUCE("Lettuce");

    private final String heading;

    Client(String heading) {
        this.heading = heading;
    }

    Fixture start(Variant variant) throws IOException {
        return new Fixture(protocol(), variant == NAIVE ? this::naive : this::documented);
    }

    @Override
    public String toString() {
        return heading;
    }

    private WireProtocol protocol() {
        return switch (this) {
            case JDK_GET, JDK_POST, OKHTTP_1, APACHE -> Http1.TEXT;
            case GRPC -> new Grpc();
            case OKHTTP_2 -> new Http2();
            case AWS -> Http1.DYNAMO_DB;
            case OPENAI, LANGCHAIN4J -> Http1.CHAT;
            case JEDIS, LETTUCE -> new Resp();
        };
    }

    private Program naive(URI uri) {
        return switch (this) {
            case JDK_GET -> JdkPrograms.naive(JdkPrograms.get(uri));
            case JDK_POST -> JdkPrograms.naive(JdkPrograms.post(uri));
            case GRPC -> GrpcPrograms.naive(uri);
            case OKHTTP_1 -> OkHttpPrograms.naive(OkHttpPrograms.http1(), uri);
            case OKHTTP_2 -> OkHttpPrograms.naive(OkHttpPrograms.http2(), uri);
            case APACHE -> ApachePrograms.naive(new PoolingHttpClientConnectionManager(), uri);
            case AWS -> AwsPrograms.naive(uri);
            case OPENAI -> OpenAiPrograms.naive(uri);
            case LANGCHAIN4J -> LangChain4jPrograms.naive(uri);
            case JEDIS -> JedisPrograms.naive(JedisPrograms.client(uri));
            case LETTUCE -> LettucePrograms.naive(uri);
        };
    }

    private Program documented(URI uri) {
        return switch (this) {
            case JDK_GET -> JdkPrograms.documented(JdkPrograms.get(uri));
            case JDK_POST -> JdkPrograms.documented(JdkPrograms.post(uri));
            case GRPC -> GrpcPrograms.documented(uri);
            case OKHTTP_1 -> OkHttpPrograms.documented(OkHttpPrograms.http1(), uri);
            case OKHTTP_2 -> OkHttpPrograms.documented(OkHttpPrograms.http2(), uri);
            case APACHE -> ApachePrograms.documented(new PoolingHttpClientConnectionManager(), uri);
            case AWS -> AwsPrograms.documented(uri);
            case OPENAI -> OpenAiPrograms.documented(uri);
            case LANGCHAIN4J -> LangChain4jPrograms.documented(uri);
            case JEDIS -> JedisPrograms.documented(JedisPrograms.client(uri));
            case LETTUCE -> LettucePrograms.documented(ClientOptions.create(), uri);
        };
    }
}
