package dev.braid.clients;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.Grpc;
import dev.braid.clients.server.Reply;
import dev.braid.opentelemetry.outgoing.IncomingGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a gRPC handler whose caller cancels the RPC while the handler is making 20 backend calls, 8 at a time. */
class GrpcServerTest {

    @ParameterizedTest
    @CsvSource({"NAIVE, 20", "DOCUMENTED, 8"})
    void P3_cancelling_the_rpc_stops_the_fan_out_only_if_the_interceptor_is_installed(Variant variant, int backendCalls) throws Exception {
        try (var backend = Client.GRPC.start(variant)) {
            var callerLeft = new CountDownLatch(1);
            var handler = new FutureTask<>(() -> {
                io.grpc.Context.current().addListener(_ -> callerLeft.countDown(), Runnable::run);
                return catchThrowable(() -> backend.program.policy().map(nCopies(20, backend.program.task()), Callable::call));
            });
            Server server = serve(variant, handler);
            ManagedChannel channel = NettyChannelBuilder.forAddress(server.getListenSockets().getFirst()).usePlaintext().build();
            try {
                Future<String> rpc = ClientCalls.futureUnaryCall(channel.newCall(Grpc.GET, CallOptions.DEFAULT), "key");
                List<Exchange> running = new ArrayList<>();
                for (int i = 0; i < 8; i++) {
                    running.add(backend.script.awaitRequest());
                }

                rpc.cancel(true);
                callerLeft.await();
                backend.script.plan(20, Reply.OK);
                running.forEach(request -> request.reply(Reply.OK));
                handler.get();

                assertThat(backend.script.requests()).isEqualTo(backendCalls);
            } finally {
                channel.shutdownNow();
                server.shutdownNow();
            }
        }
    }

    private static Server serve(Variant variant, Runnable handler) throws IOException {
        var serverBuilder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        if (variant == Variant.DOCUMENTED) {
            serverBuilder.intercept(IncomingGrpc.interceptor());
        }
        var service = ServerServiceDefinition.builder("Store").addMethod(Grpc.GET, ServerCalls.asyncUnaryCall((_, _) -> handler.run()));
        return serverBuilder.addService(service.build()).build().start();
    }
}
