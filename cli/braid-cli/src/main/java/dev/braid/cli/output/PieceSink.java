package dev.braid.cli.output;

import dev.braid.cli.output.LineSink.StreamChoice;

/** Prints a process's output immediately, including partial lines such as a progress bar. */
public record PieceSink(Screen screen, StreamChoice choice) implements LiveSink {

    @Override
    public void accept(byte[] bytes, int length) {
        screen.write((out, err) -> choice.of(out, err).write(bytes, 0, length));
    }

    @Override
    public void finish() {}

    @Override
    public void close() {}
}
