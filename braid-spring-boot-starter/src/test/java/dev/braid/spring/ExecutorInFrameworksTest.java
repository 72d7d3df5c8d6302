package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.braid.FanOut;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.junit.jupiter.api.Test;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.mock.MockConsumerFactory;
import org.springframework.kafka.support.TopicPartitionOffset;

/** Tests {@link FanOut#executor()} with Jetty, the JDK's HTTP client and server, and a Kafka listener. */
class ExecutorInFrameworksTest {

    /** Blocks requests until the expected number have arrived, and records the peak concurrency. */
    private static final class MeetingHandler extends Handler.Abstract {

        private final CountDownLatch expected;
        private final AtomicInteger running = new AtomicInteger();
        private final AtomicInteger maxRunning = new AtomicInteger();

        MeetingHandler(int requests) {
            this.expected = new CountDownLatch(requests);
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            expected.countDown();
            expected.await();
            running.decrementAndGet();
            Content.Sink.write(response, true, Thread.currentThread().getName(), callback);
            return true;
        }
    }

    @Test
    void P8_jetty_handles_as_many_requests_at_once_as_the_limit_allows() throws Exception {
        var handler = new MeetingHandler(3);
        try (ExecutorService requests = FanOut.limit(3).withName("requests").executor();
                HttpClient client =
                        HttpClient.newBuilder().executor(FanOut.limit(4).withName("client").executor()).build()) {
            var pool = new QueuedThreadPool();
            pool.setVirtualThreadsExecutor(requests);
            var server = new Server(pool);
            var connector = new ServerConnector(server);
            connector.setHost("127.0.0.1");
            server.addConnector(connector);
            server.setHandler(handler);
            server.start();
            try {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + connector.getLocalPort())).build();
                List<CompletableFuture<HttpResponse<String>>> responses = Stream.generate(
                                () -> client.sendAsync(request, HttpResponse.BodyHandlers.ofString()))
                        .limit(30)
                        .toList();

                for (CompletableFuture<HttpResponse<String>> response : responses) {
                    assertThat(response.get().body()).startsWith("requests");
                }
            } finally {
                server.stop();
            }
        }
        assertThat(handler.maxRunning).hasValue(3);
    }

    @Test
    void the_jdk_http_client_and_server_can_share_an_executor() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (ExecutorService executor = FanOut.limit(16).withName("http").executor();
                HttpClient client = HttpClient.newBuilder().executor(executor).build()) {
            server.setExecutor(executor);
            server.createContext("/", exchange -> {
                byte[] body = ("page " + exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                try (exchange) {
                    exchange.getResponseBody().write(body);
                }
            });
            server.start();
            URI site = URI.create("http://" + server.getAddress().getAddress().getHostAddress() + ":" + server.getAddress().getPort());

            List<CompletableFuture<String>> pages = IntStream.range(0, 50)
                    .mapToObj(i -> HttpRequest.newBuilder(site.resolve("/" + i)).build())
                    .map(request -> client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                            .thenApplyAsync(HttpResponse::body, executor))
                    .toList();

            assertThat(pages).extracting(CompletableFuture::join).contains("page /0", "page /49").hasSize(50);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_kafka_listener_runs_as_a_task() throws Exception {
        var partition = new TopicPartition("orders", 0);
        var consumer = new MockConsumer<String, String>("earliest");
        consumer.updateBeginningOffsets(Map.of(partition, 0L));
        consumer.schedulePollTask(() -> consumer.addRecord(new ConsumerRecord<>("orders", 0, 0, "key", "order")));
        Set<String> threads = ConcurrentHashMap.newKeySet();
        var received = new CountDownLatch(1);
        MessageListener<String, String> listener = _ -> {
            threads.add(Thread.currentThread().getName());
            received.countDown();
        };
        try (ExecutorService listeners = FanOut.limit(2).withName("listeners").executor()) {
            var properties = new ContainerProperties(new TopicPartitionOffset("orders", 0));
            properties.setMessageListener(listener);
            properties.setListenerTaskExecutor(new TaskExecutorAdapter(listeners));
            var container = new KafkaMessageListenerContainer<String, String>(new MockConsumerFactory<>(() -> consumer), properties);
            container.start();
            received.await();
            container.stop();
        }
        assertThat(threads).containsExactly("listeners/0");
    }
}
