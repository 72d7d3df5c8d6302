package dev.braid.examples.crawl;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * A site that never completes a response, and detects when a client disconnects. It uses raw sockets, because an HTTP server detects a
 * disconnect only when it writes.
 */
final class HangingSite implements AutoCloseable {

    /** The part of the response that the site sends before it hangs. */
    enum Response {
        NOTHING(""),
        PARTIAL_BODY("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n<html>");

        private final String text;

        Response(String text) {
            this.text = text;
        }
    }

    /** Released once for each request received. */
    final Semaphore asked = new Semaphore(0);

    /** Released once for each connection that the client closes. */
    final Semaphore closed = new Semaphore(0);

    private final Response response;
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    HangingSite(Response response) throws IOException {
        this.response = response;
        threads.execute(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                threads.execute(() -> serve(socket));
            }
        } catch (IOException | RejectedExecutionException e) {
            // The site has been closed, so stop accepting connections.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            InputStream in = socket.getInputStream();
            readRequest(in);
            socket.getOutputStream().write(response.text.getBytes(StandardCharsets.US_ASCII));
            asked.release();
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A connection reset also means that the client has disconnected.
        } finally {
            closed.release();
        }
    }

    /** Reads up to the blank line that terminates the request headers. */
    private static void readRequest(InputStream in) throws IOException {
        for (int newLines = 0; newLines < 2; ) {
            int read = in.read();
            if (read < 0) {
                throw new EOFException();
            }
            newLines = read == '\n' ? newLines + 1 : read == '\r' ? newLines : 0;
        }
    }

    URI page(int number) {
        return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/page/" + number);
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        threads.close();
    }
}
