package dev.braid.clients.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/** Serves a protocol on a free loopback port, with a thread for each connection. */
public final class LoopbackServer implements AutoCloseable {

    static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private final ServerSocket listener = new ServerSocket();
    private final Queue<Socket> connections = new LinkedBlockingQueue<>();

    public LoopbackServer(WireProtocol protocol, Script script) throws IOException {
        listener.setReceiveBufferSize(8192); // small and fixed, so that an upload stays blocked while the server does not read
        listener.bind(new InetSocketAddress(HOST, 0));
        Thread.startVirtualThread(() -> accept(protocol, script));
    }

    public URI uri() {
        return URI.create("http://" + HOST.getHostAddress() + ":" + listener.getLocalPort());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : connections) {
            socket.close();
        }
    }

    private void accept(WireProtocol protocol, Script script) {
        try {
            while (!listener.isClosed()) {
                Socket socket = listener.accept();
                connections.add(socket);
                Thread.startVirtualThread(() -> serve(socket, protocol, script));
            }
        } catch (IOException _) {
            // The test has closed the server.
        }
    }

    private static void serve(Socket socket, WireProtocol protocol, Script script) {
        Queue<Exchange> exchanges = new LinkedBlockingQueue<>();
        try (socket) {
            socket.setTcpNoDelay(true);
            protocol.serve(socket, exchange -> {
                exchanges.add(exchange);
                script.receive(exchange);
            });
        } catch (IOException _) {
            // One side has closed the connection.
        } finally {
            exchanges.forEach(Exchange::abandon);
        }
    }
}
