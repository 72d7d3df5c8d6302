package dev.braid.clients.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** Relays each connection to its own gRPC server on Netty. The relay exists because gRPC has no API to drop a connection. */
public final class Grpc implements WireProtocol {

    public static final MethodDescriptor<String, String> GET = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Store/Get")
            .build();

    @Override
    public void serve(Socket socket, Consumer<Exchange> requests) throws IOException {
        ServerCalls.UnaryMethod<String, String> handler = (_, response) -> {
            var exchange = new Exchange(reply -> send(socket, response, reply));
            ((ServerCallStreamObserver<String>) response).setOnCancelHandler(exchange::abandon);
            requests.accept(exchange);
        };
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(LoopbackServer.HOST, 0))
                .addService(ServerServiceDefinition.builder("Store").addMethod(GET, ServerCalls.asyncUnaryCall(handler)).build())
                .build()
                .start();
        try (var upstream = new Socket(LoopbackServer.HOST, server.getPort())) {
            upstream.setTcpNoDelay(true);
            Thread.startVirtualThread(new FutureTask<>(() -> upstream.getInputStream().transferTo(socket.getOutputStream())));
            socket.getInputStream().transferTo(upstream.getOutputStream());
        } finally {
            server.shutdownNow();
        }
    }

    private static void send(Socket socket, StreamObserver<String> response, Reply reply) throws IOException {
        switch (reply) {
            case OK, LATE -> {
                response.onNext(reply.text());
                response.onCompleted();
            }
            case UNAVAILABLE -> response.onError(Status.UNAVAILABLE.asException());
            case THROTTLED -> response.onError(Status.RESOURCE_EXHAUSTED.asException());
            case BAD_REQUEST -> response.onError(Status.INVALID_ARGUMENT.asException());
            case DROP -> socket.close();
        }
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {

        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(US_ASCII));
        }

        @Override
        public String parse(InputStream in) {
            try {
                return new String(in.readAllBytes(), US_ASCII);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
