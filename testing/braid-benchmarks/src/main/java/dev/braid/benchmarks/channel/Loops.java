package dev.braid.benchmarks.channel;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.util.Objects;

/** The loops of senders, stages and receivers. */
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
     * Returns loops from a new copy of their class, for one kind of pipe only. In loops that all kinds share, the compiler cannot know
     * the type of the pipe, and a call that it does not inline costs 6 to 8 ns per element. Kotlin's and Go's loops do not have this cost,
     * nor do those of a program with one kind of channel.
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
