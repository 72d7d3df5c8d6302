package dev.braid.clients.server;

import java.io.IOException;
import java.net.Socket;
import java.util.function.Consumer;

/** The server's side of a protocol. */
public interface WireProtocol {

    /** Passes each request on {@code socket} to {@code requests}, until the connection is closed. */
    void serve(Socket socket, Consumer<Exchange> requests) throws IOException;
}
