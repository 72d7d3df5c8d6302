package dev.braid.pipeline.internal.sink;

import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the elements of a pipeline to an output stream or a writer. Each sink flushes its output at the end, even after a failure. */
public final class WritingSinks {

    private WritingSinks() {}

    /** Writes the bytes that {@code encoder} returns for each element. */
    public static @Nullable Object writeBytes(
            Pull pull, Segment segment, OutputStream out, TaskFunction<Object, Object, Exception> encoder) throws Exception {
        return drain(pull, segment, out, each -> ByteBuffer.wrap((byte[]) UserFunctions.requireElement(encoder.apply(each), "writeTo")));
    }

    /** Writes each element as a line of UTF-8 text. */
    public static @Nullable Object writeLines(Pull pull, Segment segment, OutputStream out) throws Exception {
        CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
        return drain(pull, segment, out, element -> encode(encoder, element + "\n"));
    }

    /** Writes each element as a line of text. */
    public static @Nullable Object writeLines(Pull pull, Segment segment, Writer out) throws Exception {
        CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
        var output = new CheckedOutput(out);
        TaskFunction<Object, String, Exception> toLine = element -> {
            String line = element + "\n";
            encode(encoder, line); // most writers would replace half a surrogate pair with a question mark
            return line;
        };
        return drain(pull, segment, output, toLine, line -> {
            out.write(line);
            output.onWritten(line.length());
        });
    }

    @SuppressWarnings("ByteBufferBackingArray") // this class created the buffers
    private static @Nullable Object drain(Pull pull, Segment segment, OutputStream out, TaskFunction<Object, ByteBuffer, Exception> encoder)
            throws Exception {
        var output = new CheckedOutput(out);
        return drain(pull, segment, output, encoder, bytes -> {
            out.write(bytes.array(), 0, bytes.limit());
            output.onWritten(bytes.limit());
        });
    }

    private static <E> @Nullable Object drain(
            Pull pull, Segment segment, Flushable out, TaskFunction<Object, E, Exception> encoder, TaskConsumer<E, IOException> writer)
            throws Exception {
        segment.onBeforeWaiting(() -> {
            try {
                out.flush();
            } catch (IOException e) {
                throw Exceptions.<RuntimeException>sneakyThrow(e);
            }
        });
        ElementFailures failures = ElementFailures.ofSink("writeTo", pull);
        try {
            pull.pushTo(element -> {
                E encoded;
                try {
                    encoded = encoder.apply(Ownership.receive(element));
                } catch (Throwable t) {
                    throw failures.rethrow(t, element);
                }
                writer.accept(encoded);
                return true;
            });
        } catch (Throwable thrown) {
            try {
                out.flush();
            } catch (Throwable t) {
                Failures.suppress(thrown, List.of(t));
            }
            throw thrown;
        }
        out.flush();
        return null;
    }

    private static ByteBuffer encode(CharsetEncoder encoder, String line) throws CharacterCodingException {
        try {
            return encoder.encode(CharBuffer.wrap(line.toCharArray())); // the encoder's fast path needs an array
        } catch (MalformedInputException _) {
            throw new UnpairedSurrogateException();
        }
    }

    /** The exception that {@code Files.write} throws for such text, with a message that explains it. */
    private static final class UnpairedSurrogateException extends MalformedInputException {

        private static final long serialVersionUID = 1;

        UnpairedSurrogateException() {
            super(1);
        }

        @Override
        public String getMessage() {
            return "writeTo: the text contains half a surrogate pair, which cannot be encoded; cut strings only between code points";
        }
    }
}
