package dev.braid.clients.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.function.Consumer;

/** Just enough of the Redis protocol (RESP3) for a handshake and reads. A test must reply to a connection's requests in order. */
public final class Resp implements WireProtocol {

    private static final String HELLO = "%5\r\n" + bulk("version") + bulk("7.0.0") + bulk("proto") + ":3\r\n" + bulk("id") + ":1\r\n"
            + bulk("mode") + bulk("standalone") + bulk("role") + bulk("master");

    @Override
    public void serve(Socket socket, Consumer<Exchange> requests) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        for (String header = in.readLine(); header != null; header = in.readLine()) {
            // A command consists of "*" and the number of words, followed by two lines per word: the word's length and the word itself.
            List<String> lines = in.lines().limit(2 * Long.parseLong(header.substring(1))).toList();
            switch (lines.get(1)) {
                case "GET", "BLPOP" -> requests.accept(new Exchange(reply -> send(socket, reply)));
                case "HELLO" -> write(socket, HELLO);
                case "PING" -> write(socket, "+PONG\r\n");
                default -> write(socket, "+OK\r\n");
            }
        }
    }

    private static void send(Socket socket, Reply reply) throws IOException {
        switch (reply) {
            case OK, LATE -> write(socket, bulk(reply.text()));
            case UNAVAILABLE -> write(socket, "-LOADING the server is starting\r\n");
            case THROTTLED -> write(socket, "-BUSY a script is running\r\n");
            case BAD_REQUEST -> write(socket, "-WRONGTYPE not a string\r\n");
            case DROP -> socket.close();
        }
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }
}
