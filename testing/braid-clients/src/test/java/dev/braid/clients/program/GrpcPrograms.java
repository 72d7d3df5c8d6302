package dev.braid.clients.program;

import static dev.braid.clients.program.Program.RETRY;

import dev.braid.FanOut;
import dev.braid.clients.server.Grpc;
import dev.braid.opentelemetry.outgoing.OutgoingGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Set;

/** A blocking unary gRPC call, equivalent to a call through a generated stub. */
public final class GrpcPrograms {

    private GrpcPrograms() {}

    public static Program naive(URI uri) {
        ManagedChannel channel = builder(uri).build();
        return Program.naive(() -> get(channel), channel::shutdownNow);
    }

    public static Program documented(URI uri) {
        var builder = builder(uri);

        ManagedChannel channel = builder.intercept(OutgoingGrpc.ofGlobal()).build();
        Set<Status.Code> retryable = Set.of(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED);
        FanOut policy = FanOut.limit(8).withRetry(RETRY.on(e -> retryable.contains(Status.fromThrowable(e).getCode())));
        return new Program(policy, () -> get(channel), channel::shutdownNow);
    }

    private static NettyChannelBuilder builder(URI uri) {
        return NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral(uri.getHost()), uri.getPort())).usePlaintext();
    }

    private static String get(ManagedChannel channel) {
        return ClientCalls.blockingUnaryCall(channel, Grpc.GET, CallOptions.DEFAULT, "key");
    }
}
