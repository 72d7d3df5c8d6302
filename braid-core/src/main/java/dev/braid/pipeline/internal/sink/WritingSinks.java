package dev.braid.pipeline.internal.sink;

import dev.braid.TaskFunction;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the elements of a pipeline to an output stream. */
public final class WritingSinks {

    private WritingSinks() {}

    /** Writes the bytes that {@code encoder} returns for each element. Flushes {@code out} at the end, even after a failure. */
    public static @Nullable Object drain(
            Pull pull, Segment segment, OutputStream out, TaskFunction<Object, Object, Exception> encoder) throws Exception {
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
                byte[] bytes;
                try {
                    bytes = (byte[]) UserFunctions.requireElement(encoder.apply(Ownership.receive(element)), "writeTo");
                } catch (Throwable t) {
                    throw failures.rethrow(t, element);
                }
                out.write(bytes);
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

    /** Encodes an element as a line of UTF-8 text. */
    public static byte[] line(Object element) {
        return (element + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
