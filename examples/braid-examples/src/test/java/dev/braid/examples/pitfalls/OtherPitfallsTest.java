package dev.braid.examples.pitfalls;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.TaskTimeoutException;
import dev.braid.opentelemetry.outgoing.IncomingGrpc;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.InVirtualTime;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the pitfalls of per-key order, input streams, class initialization, JSON and gRPC statuses. */
class OtherPitfallsTest {

    private static final FanOut POLICY = FanOut.limit(4);
    private static final FanOut LEDGER = POLICY.withLimitPer(Event::account, 1);
    private static final int ROWS = 10_000;

    @Test
    @InVirtualTime
    void later_events_from_a_stream_are_not_applied_after_a_deadline() {
        assertThat(applyWithInterruptedEvent(LEDGER)).containsExactly(0);
    }

    @Test
    @InVirtualTime
    void handling_unstarted_events_leaves_no_gap_after_a_deadline() {
        List<Event> requeued = new ArrayList<>();

        assertThat(applyWithInterruptedEvent(LEDGER.handlingUnstarted(Event.class, requeued::add))).containsExactly(0);
        assertThat(requeued).extracting(Event::number).containsExactly(2, 3);
    }

    @Test
    void a_flat_mapped_input_stream_reads_a_whole_file_before_the_first_task(@TempDir Path directory) throws Exception {
        var read = new AtomicInteger();
        try (Stream<String> lines = Files.lines(writeRows(directory))) {
            Stream<String> rows = Stream.of(lines).flatMap(file -> file.peek(_ -> read.incrementAndGet()));

            int readBeforeTask = POLICY.firstSuccess(rows, _ -> read.get());

            assertThat(readBeforeTask).isEqualTo(ROWS);
        }
    }

    @Test
    void a_flat_mapped_pipeline_reads_only_a_few_lines_ahead(@TempDir Path directory) throws Exception {
        var read = new AtomicInteger();
        Pipeline<String> rows = Pipeline.from(List.of(writeRows(directory))).flatMap(Pipeline::lines).peek(_ -> read.incrementAndGet());

        assertThat(rows.parallel(POLICY, String::strip).take(5).count()).isEqualTo(5);
        assertThat(read).hasValueLessThan(100);
    }

    @Test
    void a_class_that_a_cancelled_task_initializes_stays_unusable() throws Exception {
        try (URLClassLoader loader = freshLoader()) {
            assertThat(useSettingsInCancelledTask(loader)).containsInstanceOf(ExceptionInInitializerError.class);

            assertThatThrownBy(() -> Class.forName(Settings.class.getName(), true, loader)).isInstanceOf(NoClassDefFoundError.class);
        }
    }

    @Test
    void a_class_that_is_initialized_before_the_fan_out_survives_cancellation() throws Exception {
        try (URLClassLoader loader = freshLoader()) {
            Class.forName(Settings.class.getName(), true, loader);

            assertThat(useSettingsInCancelledTask(loader)).isEmpty();
        }
    }

    @Test
    void jackson_can_write_outcomes_only_until_a_task_fails() throws Exception {
        var json = new ObjectMapper();
        List<Outcome<Integer>> outcomes = POLICY.outcomes(List.of("1", "x"), Integer::parseInt);

        assertThat(json.writeValueAsString(outcomes.getFirst())).contains("\"orThrow\":1");
        assertThatThrownBy(() -> json.writeValueAsString(outcomes)).isInstanceOf(JsonMappingException.class);
    }

    @Test
    void jackson_can_write_outcomes_that_are_mapped_to_records() throws Exception {
        List<Reply> replies = POLICY.outcomes(List.of("1", "x"), Integer::parseInt).stream().map(Reply::of).toList();

        assertThat(new ObjectMapper().writeValueAsString(replies))
                .isEqualTo("[{\"status\":\"ok\",\"value\":1},{\"status\":\"failed\",\"value\":null}]");
    }

    @ParameterizedTest
    @CsvSource({"deadline, DEADLINE_EXCEEDED", "task timeout, DEADLINE_EXCEEDED", "overload, RESOURCE_EXHAUSTED", "shutdown, UNAVAILABLE"})
    void a_grpc_handler_answers_unknown_unless_it_maps_the_exception(String problem, Status.Code expected) throws Exception {
        assertThat(callFailingHandler(problem, StreamObserver::onError)).isEqualTo(Status.Code.UNKNOWN);
        assertThat(callFailingHandler(problem, OtherPitfallsTest::respondWithStatus)).isEqualTo(expected);
    }

    private static void respondWithStatus(StreamObserver<?> response, Exception e) {
        Status status = switch (e) {
            case DeadlineExceededException _, TaskTimeoutException _ -> Status.DEADLINE_EXCEEDED;
            case QueueFullException _ -> Status.RESOURCE_EXHAUSTED;
            case CancelledException _ -> Status.UNAVAILABLE;
            default -> Status.fromThrowable(e);
        };
        response.onError(status.asException());
    }

    /** Applies four events of one account, of which event 1 fails, and returns the numbers of those that were applied. */
    private static List<Integer> applyWithInterruptedEvent(FanOut policy) {
        List<Integer> applied = new CopyOnWriteArrayList<>();
        Stream<Event> events = IntStream.range(0, 4).mapToObj(number -> new Event("ada", number));
        assertThatThrownBy(() -> policy.withTimeout(ofSeconds(1)).forEach(events, event -> {
            if (event.number() == 1) {
                Context.sleep(ofSeconds(2));
            }
            applied.add(event.number());
        })).isInstanceOf(DeadlineExceededException.class);
        return applied;
    }

    private static Path writeRows(Path directory) throws IOException {
        return Files.writeString(directory.resolve("rows.csv"), "row\n".repeat(ROWS));
    }

    /** Returns a loader with its own, uninitialized copy of {@link Settings}. */
    private static URLClassLoader freshLoader() {
        URL classes = Settings.class.getProtectionDomain().getCodeSource().getLocation();
        return new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader());
    }

    private static Optional<Throwable> useSettingsInCancelledTask(ClassLoader loader) throws InterruptedException {
        return CancelledTask.run(POLICY, cancel -> {
            cancel.run();
            Class.forName(Settings.class.getName(), true, loader);
        });
    }

    private static Status.Code callFailingHandler(String problem, BiConsumer<StreamObserver<?>, Exception> respond) throws Exception {
        var method = MethodDescriptor.newBuilder(new EmptyMarshaller(), new EmptyMarshaller())
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("shop/get")
                .build();
        var service = ServerServiceDefinition.builder("shop")
                .addMethod(method, ServerCalls.asyncUnaryCall((_, response) -> respond.accept(response, provoke(problem))))
                .build();
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name).intercept(IncomingGrpc.interceptor()).addService(service).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            Throwable failure = catchThrowable(() -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, ""));
            return Status.fromThrowable(failure).getCode();
        } finally {
            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
    }

    /** Returns the exception of a call whose tasks never finish by themselves. */
    private static Exception provoke(String problem) {
        CancellableContext application = Context.current().withCancel();
        FanOut policy = switch (problem) {
            case "deadline" -> POLICY.withTimeout(ofMillis(1));
            case "task timeout" -> POLICY.withTaskTimeout(ofMillis(1));
            case "overload" -> POLICY.withPermits(Permits.of(1).withMaxWaiting(0));
            default -> {
                application.cancel();
                yield POLICY;
            }
        };
        return catchException(() -> application.run(() -> policy.forEach(List.of(1, 2), _ -> new CountDownLatch(1).await())));
    }

    private record Event(String account, int number) {}

    record Reply(String status, @Nullable Integer value) {

        static Reply of(Outcome<Integer> outcome) {
            return switch (outcome) {
                case Outcome.Success<Integer> success -> new Reply("ok", success.value());
                case Outcome.Failure<Integer> _ -> new Reply("failed", null);
                case Outcome.Cancelled<Integer> _ -> new Reply("cancelled", null);
            };
        }
    }

    /** Connects to a server in its static initializer. */
    static final class Settings {

        static {
            try (var connection = Loopback.connect()) {
                connection.send("get settings");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private Settings() {}
    }

    static final class EmptyMarshaller implements MethodDescriptor.Marshaller<String> {

        @Override
        public InputStream stream(String message) {
            return InputStream.nullInputStream();
        }

        @Override
        public String parse(InputStream in) {
            return "";
        }
    }
}
