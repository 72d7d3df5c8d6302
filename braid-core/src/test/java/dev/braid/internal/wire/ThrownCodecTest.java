package dev.braid.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class ThrownCodecTest {

    private static final StackTraceElement FRAME = new StackTraceElement("Crawler", "fetch", "Crawler.java", 7);

    @Test
    void a_chain_of_jdk_exceptions_is_sent_without_parts() {
        byte[] frame = ThrownCodec.write(new IOException("503", new IllegalStateException())).all();

        assertThat(new String(frame, StandardCharsets.ISO_8859_1)).containsOnlyOnce("java.lang.IllegalStateException").endsWith("\0\0\0\0");
    }

    @Test
    void the_parts_do_not_repeat_the_stack_trace() throws IOException {
        var cause = new SSLException("handshake");
        var thrown = new IOException("503", cause);
        StackTraceElement[] stack = IntStream.range(0, 100)
                .mapToObj(line -> new StackTraceElement("Crawler", "fetch", "Crawler.java", line))
                .toArray(StackTraceElement[]::new);
        thrown.setStackTrace(stack);
        cause.setStackTrace(stack);

        assertThat(ThrownPart.writeAll(thrown, ThrownText.of(thrown)).size()).isBetween(1, ObjectCodec.write(thrown).size() / 3);
    }

    @Test
    void each_rebuilt_exception_has_its_own_stack_trace() {
        var deeper = new StackTraceElement("Socket", "read", "Socket.java", 3);
        var elsewhere = new StackTraceElement("Pool", "close", "Pool.java", 5);
        var cause = new SSLException("handshake");
        var thrown = new IOException("503", cause);
        thrown.addSuppressed(new UnserializableException());
        thrown.setStackTrace(new StackTraceElement[] {elsewhere, FRAME});
        cause.setStackTrace(new StackTraceElement[] {deeper, deeper, FRAME});
        thrown.getSuppressed()[0].setStackTrace(new StackTraceElement[] {elsewhere});

        Throwable read = ThrownCodec.read(ThrownCodec.write(thrown), new ObjectCodec(getClass().getClassLoader(), null));

        assertThat(read).hasCauseExactlyInstanceOf(SSLException.class);
        assertThat(read.getStackTrace()).containsExactly(elsewhere, FRAME);
        assertThat(Objects.requireNonNull(read.getCause()).getStackTrace()).containsExactly(deeper, deeper, FRAME);
        assertThat(read.getSuppressed()[0].getStackTrace()).containsExactly(elsewhere);
    }

    private static final class UnserializableException extends IOException {

        private static final long serialVersionUID = 1;

        private void writeObject(ObjectOutputStream out) throws IOException {
            throw new NotSerializableException("a socket");
        }
    }
}
