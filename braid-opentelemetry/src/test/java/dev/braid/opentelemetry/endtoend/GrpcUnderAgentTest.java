package dev.braid.opentelemetry.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.opentelemetry.Tracing;
import dev.braid.opentelemetry.outgoing.IncomingGrpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that cancelling an RPC does not cancel independent work, even though the Java agent also propagates gRPC's context. */
@Tag("slow")
class GrpcUnderAgentTest {

    @Test
    void executor_tasks_and_shields_inherit_gRPC_context_values_but_not_cancellation() throws Exception {
        Process program = ChildJvm.shortLived()
                .options(
                        "-javaagent:" + System.getProperty("braid.agent"),
                        "-Dotel.traces.exporter=none",
                        "-Dotel.metrics.exporter=none",
                        "-Dotel.logs.exporter=none")
                .command(Handler.class)
                .start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor()).as(output).isZero();
    }

    static final class Handler {

        private static final io.grpc.Context.Key<String> USER = io.grpc.Context.key("user");

        private Handler() {}

        static void main() throws Exception {
            var handler = new FutureTask<>(() -> {
                check(FanOut.unlimited());
                check(FanOut.unlimited().withPropagator(Tracing.propagator()));
                check(FanOut.unlimited().withObserver(Tracing.of(GlobalOpenTelemetry.get())));
                return true;
            });
            var rpc = io.grpc.Context.current().withValue(USER, "ada").withCancellation();
            rpc.close();
            rpc.call(() -> IncomingGrpc.interceptor().interceptCall(null, new Metadata(), (_, _) -> {
                handler.run();
                return new ServerCall.Listener<Object>() {};
            }));
            handler.get();
        }

        private static void check(FanOut policy) throws Exception {
            Runnable task = () -> {
                assertThat(USER.get()).isEqualTo("ada");
                assertThat(io.grpc.Context.current().isCancelled()).isFalse();
            };
            try (ExecutorService executor = policy.executor()) {
                executor.submit(task).get();
                executor.submit(task, true).get();
                executor.submit(Executors.callable(task)).get();
                executor.invokeAll(List.of(Executors.callable(task))).getFirst().get();
                CompletableFuture.runAsync(task, executor).get();
            }
            Context.shielded().run(() -> policy.run(task::run));
            Context.detached().run(() -> policy.run(task::run));
        }
    }
}
