package dev.braid.clients.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Just enough cleartext HTTP/2 (RFC 9113) to answer requests. Ignores request headers, and never applies flow control. */
public final class Http2 implements WireProtocol {

    private static final int PREFACE_LENGTH = 24;

    // Frame types
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;

    // Flags
    private static final int ACK = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW = 1 << 30;

    /** The HPACK prefix of a status header: the static table index of ":status", followed by the length of the value. */
    private static final String STATUS_FIELD = "\010\003";

    private final Runnable beforeBody;

    public Http2() {
        this(() -> {});
    }

    /** Runs {@code beforeBody} before reading a frame of a request body. If {@code beforeBody} blocks, the connection stalls. */
    public Http2(Runnable beforeBody) {
        this.beforeBody = beforeBody;
    }

    @Override
    public void serve(Socket socket, Consumer<Exchange> requests) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(PREFACE_LENGTH);
        write(socket, SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW).array());
        write(socket, WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW).array());
        Map<Integer, Exchange> streams = new HashMap<>();
        while (!socket.isClosed()) {
            int lengthAndType = in.readInt();
            int type = lengthAndType & 0xff;
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            if (type == DATA) {
                beforeBody.run();
            }
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if ((type == HEADERS || type == DATA) && (flags & END_STREAM) != 0) {
                requests.accept(streams.computeIfAbsent(stream, _ -> new Exchange(reply -> send(socket, stream, reply))));
            } else if (type == RST_STREAM) {
                Optional.ofNullable(streams.get(stream)).ifPresent(Exchange::abandon);
            } else if ((type == SETTINGS || type == PING) && flags != ACK) {
                write(socket, type, ACK, 0, type == PING ? payload : new byte[0]);
            }
        }
    }

    private void send(Socket socket, int stream, Reply reply) throws IOException {
        if (reply == Reply.DROP) {
            socket.close();
            return;
        }
        write(socket, HEADERS, END_HEADERS, stream, (STATUS_FIELD + reply.httpStatus()).getBytes(US_ASCII));
        write(socket, DATA, END_STREAM, stream, reply.text().getBytes(US_ASCII));
    }

    private synchronized void write(Socket socket, int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length).putInt((payload.length << 8) | type).put((byte) flags).putInt(stream);
        socket.getOutputStream().write(frame.put(payload).array());
    }
}
