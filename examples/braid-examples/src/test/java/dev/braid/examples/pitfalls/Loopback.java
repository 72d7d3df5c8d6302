package dev.braid.examples.pitfalls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;

/** Both ends of a TCP connection. The local end is backed by a channel, so it notices an interrupt even if it does not have to wait. */
record Loopback(Socket local, Socket peer) implements Closeable {

    static Loopback connect() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new Loopback(SocketChannel.open(server.getLocalSocketAddress()).socket(), server.accept());
        }
    }

    void send(String text) throws IOException {
        local.getOutputStream().write(text.getBytes(UTF_8));
    }

    void sendFromPeer(String text) throws IOException {
        peer.getOutputStream().write(text.getBytes(UTF_8));
    }

    /** Closes the local end, and returns everything that the peer has received. */
    String hangUp() throws IOException {
        local.close();
        return new String(peer.getInputStream().readAllBytes(), UTF_8);
    }

    @Override
    public void close() throws IOException {
        try (peer) {
            local.close();
        }
    }
}
