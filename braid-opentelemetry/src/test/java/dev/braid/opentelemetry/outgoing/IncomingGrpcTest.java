package dev.braid.opentelemetry.outgoing;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.test.TestCluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs handlers in an in-process server, without an OpenTelemetry SDK. The handlers call a backend that replies only when a test tells it
 * to.
 */
class IncomingGrpcTest {

    private static final FanOut CALLS = FanOut.unlimited();
    private static final io.grpc.Context.Key<String> USER = io.grpc.Context.keyWithDefault("user", "nobody");
    private static final MethodDescriptor<String, String> FRONT = TextMethods.of("front", MethodDescriptor.MethodType.UNARY);
    private static final MethodDescriptor<String, String> BACKEND = TextMethods.of("backend", MethodDescriptor.MethodType.UNARY);
    private static final String KEYS_ONLY = "ada, no deadline, active";

    private record BackendCall(io.grpc.Context context, StreamObserver<String> response) {}

    private final BlockingQueue<BackendCall> backendCalls = new LinkedBlockingQueue<>();
    private final CompletableFuture<Runnable> handler = new CompletableFuture<>();
    private final CompletableFuture<ServerCallStreamObserver<String>> response = new CompletableFuture<>();

    /** The RPC's original context, before Braid's interceptor replaces it. */
    private final CompletableFuture<io.grpc.Context> original = new CompletableFuture<>();

    /** Runs when gRPC has marked the RPC's context as cancelled, but has not yet notified the interceptor. */
    private volatile Runnable onOriginalCancelled = () -> {};

    private final String address = InProcessServerBuilder.generateName();
    private final ManagedChannel channel = InProcessChannelBuilder.forName(address).build();
    private final Channel outgoing = ClientInterceptors.intercept(channel, OutgoingGrpc.of(OpenTelemetry.noop()));
    private final io.grpc.Context.CancellableContext caller = io.grpc.Context.current().withCancellation();

    /** The interceptor that is added last runs first, so {@code authenticate} adds the user after Braid's interceptor has been entered. */
    private final Server server = InProcessServerBuilder.forName(address)
            .addService(ServerServiceDefinition.builder("test")
                    .addMethod(FRONT, ServerCalls.asyncUnaryCall((_, observer) -> {
                        response.complete((ServerCallStreamObserver<String>) observer);
                        handler.join().run();
                    }))
                    .addMethod(BACKEND, ServerCalls.asyncUnaryCall(
                            (_, observer) -> backendCalls.add(new BackendCall(io.grpc.Context.current(), observer))))
                    .build())
            .intercept(IncomingGrpcTest::authenticate)
            .intercept(IncomingGrpc.interceptor())
            .intercept(this::recordOriginal)
            .build();

    @BeforeEach
    void start() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.shutdownNow();
        server.shutdownNow().awaitTermination();
    }

    // Deadline and context values

    @Test
    void P11_tasks_and_nested_tasks_see_the_gRPC_context_values_and_deadline() throws Exception {
        Future<List<String>> seen = handle(() -> CALLS.call(() -> List.of(describeContext(), CALLS.call(() -> describeContext()))));

        assertThat(seen.get()).containsExactly("ada, deadline, active", "ada, deadline, active");
    }

    @Test
    void P9_the_RPC_deadline_propagates_to_tasks_and_their_calls_even_without_a_client_interceptor() throws Exception {
        Future<Duration> remaining = handle(() -> CALLS.call(() -> {
            ask(channel);
            return Context.current().remaining().orElseThrow();
        }));
        BackendCall call = backendCalls.take();
        reply(call.response());

        assertThat(call.context().getDeadline()).isNotNull();
        assertThat(remaining.get()).isBetween(Duration.ofMinutes(45), Duration.ofMinutes(75));
    }

    @Test
    void P9_an_expired_deadline_is_reported_as_a_timeout_rather_than_a_cancellation() throws Exception {
        try (var expired = io.grpc.Context.current().withDeadlineAfter(0, TimeUnit.SECONDS, ForkJoinPool.commonPool())) {
            Context context = expired.call(() -> GrpcContextBridge.open(Context.current()).braidContext());

            assertThatThrownBy(() -> context.run(() -> CALLS.run(() -> {}))).isInstanceOf(DeadlineExceededException.class);
        }
    }

    @Test
    void the_unserializable_gRPC_context_does_not_prevent_a_cluster_call() throws Exception {
        assertThat(handle(() -> CALLS.on(TestCluster.of("a")).map(List.of("tea"), String::length)).get()).containsExactly(3);
    }

    // Cancellation

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void P3_cancelling_the_RPC_stops_the_run_and_its_calls_without_retries(boolean interrupts, boolean intercepted) throws Exception {
        FanOut retrying = FanOut.limit(2).withRetry(Retry.times(5));
        var attempts = new AtomicInteger();
        Future<Throwable> thrown = handle(() -> catchThrowable(() -> (interrupts ? retrying : retrying.withoutInterrupts())
                .forEach(nCopies(20, intercepted ? outgoing : channel), backend -> {
                    attempts.incrementAndGet();
                    ask(backend);
                })));
        List<BackendCall> running = List.of(backendCalls.take(), backendCalls.take());

        caller.close();

        assertThat(thrown.get()).isInstanceOf(CancelledException.class).hasNoSuppressedExceptions();
        assertThat(Status.fromThrowable(thrown.get()).getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(attempts).hasValue(2);
        for (BackendCall call : running) {
            awaitCancellation(call.context());
        }
    }

    @Test
    void P6_a_task_never_sees_the_gRPC_context_cancelled_before_the_Braid_context() throws Exception {
        var inWindow = new CountDownLatch(1);
        var seen = new CompletableFuture<String>();
        onOriginalCancelled = () -> {
            inWindow.countDown();
            seen.join();
        };

        var _ = handle(() -> CALLS.call(() -> {
            caller.close();
            inWindow.await();
            return seen.complete(describeContext());
        }));

        assertThat(seen.get()).isEqualTo("ada, deadline, active");
    }

    static Stream<Named<TaskCallable<String, Exception>>> independentWork() {
        TaskCallable<String, Exception> work = () -> {
            assertThat(Context.current().deadline()).isEmpty();
            String nested = CALLS.call(() -> describeContext());
            assertThat(nested).isEqualTo(describeContext());
            return nested;
        };
        return Stream.of(
                Named.of("executor", () -> CALLS.executor().submit(work::call).get()),
                Named.of("shield", () -> Context.shielded().call(work)),
                Named.of("detached", () -> Context.detached().call(work)),
                Named.of("detached, on another thread", () -> inBackground(Context.detached(), work).get()));
    }

    @ParameterizedTest
    @MethodSource("independentWork")
    void independent_work_inherits_context_values_but_not_the_deadline_or_cancellation(
            TaskCallable<String, Exception> work) throws Exception {
        Future<List<String>> seen = handle(() -> {
            cancelFromHandler();
            return List.of(work.call(), describeContext());
        });

        assertThat(seen.get()).containsExactly(KEYS_ONLY, "ada, deadline, cancelled");
    }

    @Test
    void P5_a_cancelled_task_can_call_the_backend_from_a_shield() throws Exception {
        Future<Throwable> thrown = handle(() -> catchThrowable(() -> CALLS.run(() -> {
            cancelFromHandler();
            Context.shielded().run(() -> ask(outgoing));
        })));
        BackendCall cleanup = backendCalls.take();
        reply(cleanup.response());

        assertThat(cleanup.context().getDeadline()).isNull();
        assertThat(thrown.get()).isInstanceOf(CancelledException.class).hasNoSuppressedExceptions();
    }

    @Test
    void a_cancel_handler_can_fan_out_its_cleanup() throws Exception {
        var cleanup = new FutureTask<List<String>>(() -> List.of(describeContext(), CALLS.call(() -> describeContext())));

        handle(() -> {
            response.get().setOnCancelHandler(cleanup);
            return cancelFromHandler();
        }).get();

        assertThat(cleanup.get()).containsExactly("ada, deadline, cancelled", KEYS_ONLY);
    }

    @Test
    void an_executor_task_shares_its_gRPC_context_with_a_task_that_it_submits() throws Exception {
        ExecutorService executor = CALLS.executor();
        Callable<Boolean> sharesContext = () -> executor.submit(io.grpc.Context::current).get().equals(io.grpc.Context.current());

        assertThat(handle(() -> executor.submit(sharesContext).get()).get()).isTrue();
    }

    // Normal completion

    @Test
    void completing_the_RPC_does_not_cancel_background_tasks_or_their_calls() throws Exception {
        var handlersContext = new CompletableFuture<io.grpc.Context>();
        Context context = handle(() -> {
            handlersContext.complete(io.grpc.Context.current());
            return Context.current();
        }).get();
        Future<List<String>> background = inBackground(context, () -> handlersContext.get().call(
                () -> FanOut.limit(1).map(List.of(channel, outgoing), backend -> ask(backend) + " for " + USER.get())));
        BackendCall running = backendCalls.take();

        reply(response.get());
        awaitCancellation(handlersContext.get());
        reply(running.response());
        reply(backendCalls.take().response());

        assertThat(background.get()).containsExactly("ok for ada", "ok for ada");
    }

    @Test
    void after_the_RPC_completes_cancelling_the_Braid_context_still_cancels_a_running_tasks_gRPC_context() throws Exception {
        CancellableContext parent = Context.current().withCancel();
        var rpcContext = io.grpc.Context.current().withCancellation();
        GrpcContextBridge bridge = rpcContext.call(() -> GrpcContextBridge.open(parent));
        Propagator.Restore task = rpcContext.call(bridge::capture).set();
        try {
            rpcContext.close();
            assertThat(describeContext()).endsWith("active");
            parent.cancel();
            assertThat(describeContext()).endsWith("cancelled");
        } finally {
            task.restore();
        }
    }

    @Test
    void an_asynchronous_call_that_a_task_left_running_is_cancelled_with_the_RPC() throws Exception {
        handle(() -> CALLS.call(() -> ClientCalls.futureUnaryCall(channel.newCall(BACKEND, CallOptions.DEFAULT), "").isDone())).get();
        BackendCall running = backendCalls.take();
        System.gc();
        assertThat(running.context().isCancelled()).isFalse();

        caller.close();

        awaitCancellation(running.context());
    }

    @Test
    void a_long_RPC_does_not_retain_the_contexts_of_finished_runs() throws Exception {
        WeakReference<io.grpc.Context> perMessage = handle(() -> {
            io.grpc.Context context = io.grpc.Context.current().withValue(USER, "ben");
            assertThat(context.call(() -> CALLS.call(() -> USER.get()))).isEqualTo("ben");
            return new WeakReference<>(context);
        }).get();

        for (int i = 0; i < 1000 && !perMessage.refersTo(null); i++) {
            System.gc();
        }

        assertThat(perMessage.get()).isNull();
    }

    // Other contexts

    @Test
    void tasks_see_the_cancellation_of_a_gRPC_context_that_the_handler_created() throws Exception {
        Future<String> seen = handle(() -> {
            var own = io.grpc.Context.current().withCancellation();
            return own.call(() -> CALLS.call(() -> own.cancel(new IOException()) + ": " + describeContext()));
        });

        assertThat(seen.get()).isEqualTo("true: ada, deadline, cancelled");
    }

    @Test
    void a_callback_sees_the_contexts_that_another_interceptor_set_for_it() throws Exception {
        var rpcContext = io.grpc.Context.current().withCancellation();
        io.grpc.Context forMessage = rpcContext.withValue(USER, "ben");
        var checks = new FutureTask<>(() -> {
            assertThat(io.grpc.Context.current()).isSameAs(forMessage);
            assertThat(Context.current().deadline()).isPresent();
            rpcContext.cancel(new IOException());
            assertThat(Context.current().isCancelled()).isTrue();
        }, true);
        ServerCall.Listener<String> listener = rpcContext.call(() -> intercept(checks));

        Context.current().withTimeout(Duration.ofHours(1)).run(() -> forMessage.run(() -> listener.onMessage("a")));

        checks.get();
    }

    // Handlers that do not call Braid

    @Test
    void a_plain_handlers_context_keeps_the_RPC_deadline_and_is_cancelled_when_the_RPC_completes() throws Exception {
        io.grpc.Context context = handle(io.grpc.Context::current).get();

        reply(response.get());
        awaitCancellation(context);

        assertThat(context.getDeadline()).isSameAs(original.get().getDeadline());
        assertThat(context.cancellationCause()).isNull();
    }

    @Test
    void a_plain_handler_is_not_interrupted_and_its_calls_fail_as_usual() throws Exception {
        handle(() -> {
            assertThat(cancelFromHandler()).isSameAs(original.get().cancellationCause());
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            assertThatThrownBy(() -> ask(outgoing)).isInstanceOf(StatusRuntimeException.class);
            return true;
        }).get();
    }

    @Test
    void a_plain_handler_can_use_a_forked_context_to_make_calls_after_the_RPC_is_cancelled() throws Exception {
        Future<String> audit = handle(() -> {
            cancelFromHandler();
            return io.grpc.Context.current().fork().call(() -> ask(outgoing));
        });
        BackendCall call = backendCalls.take();
        reply(call.response());

        assertThat(call.context().getDeadline()).isNull();
        assertThat(audit.get()).isEqualTo("ok");
    }

    @Test
    void each_callback_of_a_streaming_handler_runs_with_the_RPC_deadline() throws Exception {
        List<Boolean> hasDeadline = new ArrayList<>();
        handle(() -> true).get();

        var listener = original.get().call(() -> intercept(() -> hasDeadline.add(Context.current().deadline().isPresent())));
        listener.onReady();
        listener.onMessage("a");

        assertThat(hasDeadline).containsExactly(true, true);
    }

    @Test
    void contextForClients_works_without_gRPC_on_the_class_path() throws Throwable {
        URL[] path = Stream.of(Context.class, IncomingGrpc.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (var loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            Class<?> context = loader.loadClass(Context.class.getName());
            Object found = MethodHandles.publicLookup().in(context)
                    .findStatic(loader.loadClass(IncomingGrpc.class.getName()), "contextForClients", MethodType.methodType(context))
                    .invoke();

            assertThat(found).isSameAs(context.getMethod("current").invoke(null));
        }
    }

    /** Starts the RPC, with {@code body} as its handler. The RPC stays open when the handler returns. */
    private <R> Future<R> handle(Callable<R> body) throws Exception {
        var result = new FutureTask<>(body);
        handler.complete(result);
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.HOURS);
        var _ = caller.call(() -> ClientCalls.futureUnaryCall(channel.newCall(FRONT, options), ""));
        return result;
    }

    /** Intercepts a streaming handler that runs {@code callback} whenever a message arrives or the call becomes ready to send. */
    private static ServerCall.Listener<String> intercept(Runnable callback) {
        return IncomingGrpc.interceptor().interceptCall(null, new Metadata(), (_, _) -> new ServerCall.Listener<String>() {
            @Override
            public void onMessage(String message) {
                callback.run();
            }

            @Override
            public void onReady() {
                callback.run();
            }
        });
    }

    /** Waits uninterruptibly, because the cancellation interrupts a calling task. Never call this method on the test's thread. */
    private Throwable cancelFromHandler() {
        caller.close();
        var cancelled = new CompletableFuture<Throwable>();
        Context.current().onCancel(cancelled::complete);
        cancelled.join();
        cancellationOf(io.grpc.Context.current()).join();
        return io.grpc.Context.current().cancellationCause();
    }

    /** Waits interruptibly, so that the test's timeout can stop a failing test. */
    private static void awaitCancellation(io.grpc.Context context) throws ExecutionException, InterruptedException {
        cancellationOf(context).get();
    }

    private static CompletableFuture<io.grpc.Context> cancellationOf(io.grpc.Context context) {
        var cancelled = new CompletableFuture<io.grpc.Context>();
        context.addListener(cancelled::complete, Runnable::run);
        return cancelled;
    }

    private static String describeContext() {
        io.grpc.Context context = io.grpc.Context.current();
        String deadline = context.getDeadline() == null ? "no deadline" : "deadline";
        return USER.get() + ", " + deadline + ", " + (context.isCancelled() ? "cancelled" : "active");
    }

    private static String ask(Channel backend) {
        return ClientCalls.blockingUnaryCall(backend, BACKEND, CallOptions.DEFAULT, "");
    }

    private static void reply(StreamObserver<String> observer) {
        observer.onNext("ok");
        observer.onCompleted();
    }

    private static <R> Future<R> inBackground(Context context, TaskCallable<R, Exception> work) {
        var result = new FutureTask<R>(() -> context.call(work));
        Thread.startVirtualThread(result);
        return result;
    }

    private static <Q, A> ServerCall.Listener<Q> authenticate(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return Contexts.interceptCall(io.grpc.Context.current().withValue(USER, "ada"), call, headers, next);
    }

    private <Q, A> ServerCall.Listener<Q> recordOriginal(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (original.complete(io.grpc.Context.current())) {
            io.grpc.Context.current().addListener(_ -> onOriginalCancelled.run(), Runnable::run);
        }
        return next.startCall(call, headers);
    }
}
