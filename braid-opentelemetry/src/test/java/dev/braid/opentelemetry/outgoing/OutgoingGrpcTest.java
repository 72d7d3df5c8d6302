package dev.braid.opentelemetry.outgoing;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OutgoingGrpcTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    /** An interceptor that has no SDK and therefore injects no headers. */
    private static final OutgoingGrpc PLAIN = OutgoingGrpc.of(OpenTelemetry.noop());

    private static final Metadata.Key<String> TRACEPARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);

    /** Echoes the request. */
    private static final MethodDescriptor<String, String> ECHO = TextMethods.of("echo", MethodType.UNARY);

    /** Never responds. */
    private static final MethodDescriptor<String, String> SILENT = TextMethods.of("silent", MethodType.BIDI_STREAMING);

    private static final MethodDescriptor<String, String> SILENT_ONCE = TextMethods.of("silent-once", MethodType.UNARY);

    /** Records the trace headers of each call. */
    private final class Recorder implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Set<String> seen = traces.computeIfAbsent(
                    call.getMethodDescriptor().getFullMethodName(), _ -> ConcurrentHashMap.newKeySet());
            Iterable<String> found = headers.getAll(TRACEPARENT);
            if (found != null) {
                found.forEach(seen::add);
            }
            return next.startCall(call, headers);
        }
    }

    private final Map<String, Set<String>> traces = new ConcurrentHashMap<>();
    private final CountDownLatch silentCalls = new CountDownLatch(1);
    private final CountDownLatch cancelledCalls = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Tracer tracer = SDK.getOpenTelemetry().getTracer("test");
    private final ClientInterceptor outgoing = OutgoingGrpc.of(SDK.getOpenTelemetry());

    private final Server server = InProcessServerBuilder.forName("outgoing")
            .executor(threads)
            .intercept(new Recorder())
            .addService(ServerServiceDefinition.builder("test")
                    .addMethod(ECHO, ServerCalls.asyncUnaryCall((String question, StreamObserver<String> responses) -> {
                        responses.onNext(question);
                        responses.onCompleted();
                    }))
                    .addMethod(SILENT, ServerCalls.asyncBidiStreamingCall(this::silent))
                    .addMethod(SILENT_ONCE, ServerCalls.asyncUnaryCall((String _, StreamObserver<String> responses) -> silent(responses)))
                    .build())
            .build();

    private final ManagedChannel target = InProcessChannelBuilder.forName("outgoing").executor(threads).build();

    private StreamObserver<String> silent(StreamObserver<String> responses) {
        ((ServerCallStreamObserver<String>) responses).setOnCancelHandler(cancelledCalls::countDown);
        silentCalls.countDown();
        return new Answers(new CompletableFuture<>());
    }

    /** Completes {@code end} with the status of the call. */
    private record Answers(CompletableFuture<Status> end) implements StreamObserver<String> {

        @Override
        public void onNext(String value) {}

        @Override
        public void onError(Throwable t) {
            end.complete(Status.fromThrowable(t));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }

    @BeforeEach
    void serve() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        target.shutdownNow().awaitTermination(1, TimeUnit.MINUTES);
        server.shutdownNow().awaitTermination(1, TimeUnit.MINUTES);
        threads.close();
    }

    private Channel channel(ClientInterceptor interceptor) {
        return ClientInterceptors.intercept(target, interceptor);
    }

    private static String echo(Channel channel, String question) {
        return ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, question);
    }

    private static String traceparent(Span span) {
        return "00-" + span.getSpanContext().getTraceId() + "-" + span.getSpanContext().getSpanId() + "-"
                + span.getSpanContext().getTraceFlags().asHex();
    }

    // Trace propagation

    @Test
    void the_server_gets_the_span_that_is_current_in_the_task() throws Exception {
        List<String> sent = FanOut.unlimited().map(List.of("a", "b", "c"), task -> {
            Span span = tracer.spanBuilder(task).startSpan();
            try (Scope _ = span.makeCurrent()) {
                assertThat(echo(channel(outgoing), task)).isEqualTo(task);
            } finally {
                span.end();
            }
            return traceparent(span);
        });

        assertThat(traces.get("test/echo")).containsExactlyInAnyOrderElementsOf(sent).hasSize(3);
    }

    @Test
    void the_current_trace_context_replaces_an_existing_trace_header() {
        Metadata stale = new Metadata();
        stale.put(TRACEPARENT, "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
        Span span = tracer.spanBuilder("call").startSpan();

        try (Scope _ = span.makeCurrent()) {
            // The interceptor that was added last is called first.
            echo(ClientInterceptors.intercept(target, outgoing, MetadataUtils.newAttachHeadersInterceptor(stale)), "a");
        }

        assertThat(traces.get("test/echo")).containsExactly(traceparent(span));
    }

    @Test
    void the_global_OpenTelemetry_is_looked_up_at_each_call() {
        Span span = tracer.spanBuilder("call").startSpan();
        try (Scope _ = span.makeCurrent()) {
            echo(channel(OutgoingGrpc.ofGlobal()), "a");
        }

        assertThat(traces.get("test/echo")).containsExactly(traceparent(span));
    }

    @Test
    void no_trace_header_is_sent_if_there_is_no_current_trace() {
        echo(channel(outgoing), "a");
        echo(channel(PLAIN), "a");

        assertThat(traces.get("test/echo")).isEmpty();
    }

    // Deadlines

    /** Returns a channel that passes each call's options to {@code show}. The interceptor under test is layered on top of this channel. */
    private Channel recordingChannel(Consumer<CallOptions> show) {
        return ClientInterceptors.intercept(
                target,
                new ClientInterceptor() {
                    @Override
                    public <Q, A> ClientCall<Q, A> interceptCall(
                            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                        show.accept(options);
                        return next.newCall(method, options);
                    }
                });
    }

    private long secondsLeft(CallOptions options) {
        List<CallOptions> shown = new ArrayList<>();
        ClientCalls.blockingUnaryCall(ClientInterceptors.intercept(recordingChannel(shown::add), PLAIN), ECHO, options, "a");
        Deadline deadline = shown.getFirst().getDeadline();
        return deadline == null ? -1 : deadline.timeRemaining(TimeUnit.SECONDS);
    }

    @Test
    void P9_a_call_uses_the_earlier_of_its_own_deadline_and_the_context_deadline() throws Exception {
        CallOptions none = CallOptions.DEFAULT;
        Context.current().withTimeout(ofHours(1)).run(() -> {
            assertThat(secondsLeft(none)).isBetween(3000L, 3600L);
            assertThat(secondsLeft(none.withDeadlineAfter(2, TimeUnit.HOURS))).isBetween(3000L, 3600L);
            assertThat(secondsLeft(none.withDeadlineAfter(10, TimeUnit.MINUTES))).isBetween(300L, 600L);
        });

        assertThat(secondsLeft(none)).as("seconds left when no deadline is set").isEqualTo(-1);
        assertThat(secondsLeft(none.withDeadlineAfter(2, TimeUnit.HOURS))).isBetween(7000L, 7200L);
    }

    @Test
    void P3_in_a_cancelled_context_no_call_is_made() throws Exception {
        CancellableContext cancelled = Context.current().withCancel();
        cancelled.cancel();

        cancelled.run(() -> assertThatExceptionOfType(CancelledException.class)
                .isThrownBy(() -> echo(channel(outgoing), "a")));
        Context.current().withDeadline(Instant.EPOCH).run(() -> assertThatExceptionOfType(DeadlineExceededException.class)
                .isThrownBy(() -> echo(channel(outgoing), "a")));
        assertThat(traces).isEmpty();
    }

    /**
     * The call's deadline and the run's deadline expire together. Whichever timer fires first, the run must throw
     * {@code DeadlineExceededException}.
     */
    @RepeatedTest(20)
    void P9_a_run_with_an_unanswered_call_throws_DeadlineExceededException() {
        FanOut quick = FanOut.limit(2).withTimeout(ofMillis(30));

        assertThatThrownBy(() -> quick.map(
                        List.of("a", "b"),
                        task -> ClientCalls.blockingUnaryCall(channel(PLAIN), SILENT_ONCE, CallOptions.DEFAULT, task)))
                .isInstanceOf(DeadlineExceededException.class);
    }

    // Cancellation

    @RepeatedTest(20)
    void P4_a_call_is_cancelled_with_its_task_even_without_interrupts() throws Exception {
        FanOut both = FanOut.unlimited().withoutInterrupts();
        assertThatThrownBy(() -> both.forEach(List.of(true, false), call -> {
                    if (call) {
                        try {
                            ClientCalls.blockingUnaryCall(channel(PLAIN), SILENT_ONCE, CallOptions.DEFAULT, "a");
                        } finally {
                            silentCalls.countDown(); // prevents the test from hanging if the call fails early
                        }
                    } else {
                        silentCalls.await();
                        throw new IOException("disk on fire");
                    }
                }))
                .hasMessage("disk on fire");

        cancelledCalls.await(); // the server sees the cancellation
    }

    @Test
    void an_asynchronous_call_is_cancelled_with_the_context_in_which_it_was_made() throws Exception {
        CancellableContext context = Context.current().withCancel();
        CompletableFuture<Status> end = new CompletableFuture<>();
        StreamObserver<String> questions = context.call(() -> ClientCalls.asyncBidiStreamingCall(
                channel(PLAIN).newCall(SILENT, CallOptions.DEFAULT), new Answers(end)));
        questions.onNext("a");
        silentCalls.await();

        IOException cause = new IOException("disk on fire");
        context.cancel(cause);

        assertThat(end.get().getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(end.get().getCause()).isSameAs(cause);
        questions.onNext("after the cancel");
        questions.onCompleted();
        cancelledCalls.await();
    }

    @Test
    void a_call_ends_with_status_CANCELLED_when_the_failure_of_another_call_cancels_it() throws Exception {
        CancellableContext context = Context.current().withCancel();
        CompletableFuture<Status> end = new CompletableFuture<>();
        context.run(() -> ClientCalls.asyncBidiStreamingCall(
                channel(PLAIN).newCall(SILENT, CallOptions.DEFAULT), new Answers(end)));

        context.cancel(new StatusRuntimeException(Status.UNAVAILABLE));

        assertThat(end.get().getCode()).isEqualTo(Status.Code.CANCELLED);
    }

    // Tests that use fake calls to control the exact timing

    private final AtomicInteger cancels = new AtomicInteger();

    /** A call that counts how often it is cancelled. */
    private abstract class CancelCountingCall extends SimpleForwardingClientCall<String, String> {

        CancelCountingCall(Channel channel) {
            super(channel.newCall(ECHO, CallOptions.DEFAULT));
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            cancels.incrementAndGet();
        }
    }

    private static ClientCall<String, String> inContext(Context context, ClientCall<String, String> call) {
        return new GrpcCall<>(call, context, _ -> {});
    }

    private static final class NoOpListener extends ClientCall.Listener<String> {}

    @Test
    void a_completed_call_is_not_cancelled() {
        CancellableContext context = Context.current().withCancel();
        List<ClientCall.Listener<String>> listeners = new ArrayList<>();
        ClientCall<String, String> call = inContext(context, new CancelCountingCall(target) {
            @Override
            public void start(Listener<String> listener, Metadata headers) {
                listeners.add(listener);
            }
        });
        call.start(new NoOpListener(), new Metadata());
        listeners.getFirst().onClose(Status.OK, new Metadata());

        context.cancel();

        assertThat(cancels).hasValue(0);
    }

    @Test
    void a_call_that_completes_while_starting_is_not_cancelled() {
        CancellableContext context = Context.current().withCancel();
        ClientCall<String, String> call = inContext(context, new CancelCountingCall(target) {
            @Override
            public void start(Listener<String> listener, Metadata headers) {
                listener.onClose(Status.OK, new Metadata());
            }
        });
        call.start(new NoOpListener(), new Metadata());

        context.cancel();

        assertThat(cancels).hasValue(0);
    }

    @Test
    void sendMessage_does_not_throw_if_the_call_is_cancelled_while_sending() {
        CancellableContext context = Context.current().withCancel();
        ClientCall<String, String> call = inContext(context, new CancelCountingCall(target) {
            @Override
            public void start(Listener<String> listener, Metadata headers) {}

            @Override
            public void sendMessage(String message) {
                context.cancel();
                throw new IllegalStateException("call was cancelled");
            }
        });
        call.start(new NoOpListener(), new Metadata());

        call.sendMessage("a");

        assertThat(cancels).hasValue(1);
    }

    @Test
    void sendMessage_rethrows_exceptions_that_are_unrelated_to_cancellation() {
        ClientCall<String, String> call = inContext(Context.current(), new CancelCountingCall(target) {
            @Override
            public void sendMessage(String message) {
                throw new IllegalStateException("call was half-closed");
            }
        });

        assertThatThrownBy(() -> call.sendMessage("a")).hasMessage("call was half-closed");
    }
}
