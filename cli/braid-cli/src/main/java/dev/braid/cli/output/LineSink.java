package dev.braid.cli.output;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Prints a process's output line by line as it arrives. A partial line is buffered until it is complete, however long it gets. */
public final class LineSink implements LiveSink {

    /** Selects standard output or standard error. */
    @FunctionalInterface
    public interface StreamChoice {

        OutputStream of(OutputStream out, OutputStream err);
    }

    private final Screen screen;
    private final StreamChoice choice;
    private final byte[] tag;
    private final ScratchSpace scratch;
    private Spool partialLine;

    public LineSink(Screen screen, StreamChoice choice, byte[] tag, ScratchSpace scratch) {
        this.screen = screen;
        this.choice = choice;
        this.tag = tag.clone();
        this.scratch = scratch;
        this.partialLine = new Spool(scratch);
    }

    @Override
    public void accept(byte[] bytes, int length) throws IOException {
        int completeLength = length;
        while (completeLength > 0 && bytes[completeLength - 1] != '\n') {
            completeLength--;
        }
        if (completeLength > 0) {
            printLines(bytes, completeLength);
        }
        if (completeLength < length) {
            byte[] rest = new byte[length - completeLength];
            System.arraycopy(bytes, completeLength, rest, 0, rest.length);
            partialLine.accept(rest, rest.length);
        }
    }

    /** Adds a newline to an unfinished last line, so that the next output begins on a new line. */
    @Override
    public void finish() {
        if (partialLine.size() > 0) {
            printLines(new byte[0], 0);
        }
    }

    private void printLines(byte[] bytes, int length) {
        partialLine.finish();
        screen.write((out, err) -> {
            OutputStream buffered = new BufferedOutputStream(choice.of(out, err), 8192);
            TaggedOutput tagged = new TaggedOutput(buffered, tag);
            partialLine.writeTo(tagged);
            tagged.write(bytes, 0, length);
            tagged.endLine();
            buffered.flush();
        });
        partialLine.close();
        partialLine = new Spool(scratch);
    }

    /** Discards any buffered partial line. */
    @Override
    public void close() {
        partialLine.close();
    }
}
