package dev.braid.support;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * An HTTP server on loopback that sends half of each response, and then stays silent until it is closed. The client methods read through
 * {@code Channels.newChannel(url.openStream())}, so {@link Thread#interrupt()} blocks for as long as their read does.
 */
public final class StalledServer implements AutoCloseable {

    /** The number of bytes that the server sends before it stalls. */
    public static final int HALF = 1_000;

    private final ServerSocket server;
    private final Queue<Socket> clients = new ConcurrentLinkedQueue<>();

    /** The threads that have received the headers, and that {@link #awaitStalled} has not waited for yet. */
    private final BlockingQueue<Thread> readers = new LinkedBlockingQueue<>();

    public StalledServer() {
        try {
            server = new ServerSocket(0, 100, InetAddress.ofLiteral("127.0.0.1"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().daemon().start(this::serve);
    }

    private void serve() {
        byte[] response = ("HTTP/1.1 200 OK\r\nContent-Length: " + 2 * HALF + "\r\n\r\n" + "x".repeat(HALF)).getBytes(US_ASCII);
        try {
            while (!server.isClosed()) {
                Socket client = server.accept();
                clients.add(client);
                client.getOutputStream().write(response);
            }
        } catch (IOException _) {
            // The test has closed the server.
        }
    }

    /** Reads a response to its end. Throws when interrupted. */
    public int download() throws IOException {
        try (ReadableByteChannel in = open()) {
            int size = 0;
            for (int read = 0; read >= 0; read = in.read(ByteBuffer.allocate(HALF))) {
                size += read;
            }
            return size;
        }
    }

    /** Saves a response with the common idiom, which returns a short count when interrupted. */
    public long downloadTo(Path file) throws IOException {
        try (ReadableByteChannel in = open(); var out = FileChannel.open(file, WRITE)) {
            return out.transferFrom(in, 0, Long.MAX_VALUE);
        }
    }

    private ReadableByteChannel open() throws IOException {
        var connection = URI.create("http://127.0.0.1:" + server.getLocalPort()).toURL().openConnection(Proxy.NO_PROXY);
        ReadableByteChannel in = Channels.newChannel(connection.getInputStream());
        readers.add(Thread.currentThread());
        return in;
    }

    /** Waits until {@code count} more downloads, on virtual threads, are blocked in the middle of their response. */
    public void awaitStalled(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            Thread reader = readers.take();
            while (!isBlockedInRead(reader)) {
                Thread.sleep(1);
            }
        }
    }

    private static boolean isBlockedInRead(Thread thread) {
        return thread.getState() == Thread.State.WAITING
                && Arrays.stream(thread.getStackTrace()).anyMatch(frame -> frame.getClassName().equals("sun.nio.ch.NioSocketImpl"));
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket client : clients) {
            client.close();
        }
    }
}
