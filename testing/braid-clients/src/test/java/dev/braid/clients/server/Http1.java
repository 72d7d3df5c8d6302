package dev.braid.clients.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.Locale;
import java.util.function.Consumer;

/** HTTP/1.1 with keep-alive. The response body is {@code template}, with the reply's text in place of {@code %s}. */
public record Http1(String template) implements WireProtocol {

    public static final Http1 TEXT = new Http1("%s");
    public static final Http1 DYNAMO_DB = new Http1("""
            {"Item": {"value": {"S": "%s"}}}""");
    public static final Http1 CHAT = new Http1("""
            {"choices": [{"index": 0, "finish_reason": "stop", "message": {"role": "assistant", "content": "%s"}}]}""");

    @Override
    public void serve(Socket socket, Consumer<Exchange> requests) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        long bodyLength = 0;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                bodyLength = Long.parseLong(line.split(":")[1].strip());
            } else if (line.isEmpty() && in.skip(bodyLength) == bodyLength) {
                bodyLength = 0;
                requests.accept(new Exchange(reply -> send(socket, reply)));
            }
        }
    }

    private void send(Socket socket, Reply reply) throws IOException {
        if (reply == Reply.DROP) {
            socket.close();
            return;
        }
        String body = template.replace("%s", reply.text());
        String response = "HTTP/1.1 " + reply.httpStatus() + " \r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(response.getBytes(US_ASCII));
    }
}
