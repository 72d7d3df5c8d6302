package dev.braid.benchmarks.channel;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.util.Objects;

/** The loops that senders, stages and receivers run. */
interface Loops {

    /** Sends {@code elements} elements; returns 0. */
    long send(Pipe to, int elements) throws InterruptedException;

    /** Receives elements and sends each to the next pipe; returns 0. */
    long forward(Pipe from, Pipe to, int elements) throws InterruptedException;

    /** Receives elements and returns their sum. */
    long receive(Pipe from, int elements) throws InterruptedException;

    /** Receives elements from several pipes and returns their sum. */
    long receive(PipeFactory.Receiver from, int elements) throws InterruptedException;

    /**
     * Loads a fresh copy of the {@link PipeLoops} class and instantiates it. Each copy must be used with only one pipe implementation. If
     * all implementations shared the loops, the calls to the pipe would be megamorphic, and a call that is not inlined costs 6 to 8 ns per
     * element. The Kotlin and Go loops do not pay this cost, and neither does an application that uses a single channel type.
     */
    static Loops copy() {
        try (InputStream bytes = Objects.requireNonNull(
                PipeLoops.class.getResourceAsStream(PipeLoops.class.getSimpleName() + ".class"))) {
            return (Loops) MethodHandles.lookup()
                    .defineHiddenClass(bytes.readAllBytes(), true)
                    .lookupClass()
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the loops cannot be copied", e);
        }
    }
}
