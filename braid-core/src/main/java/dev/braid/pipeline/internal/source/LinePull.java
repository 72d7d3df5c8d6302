package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.SingleUseGuard;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Emits the lines of a text file or input stream. */
public final class LinePull extends SourcePull {

    private final String label;
    private final BufferedReader reader;

    private LinePull(String label, BufferedReader reader) {
        this.label = label;
        this.reader = reader;
    }

    private static Stage of(String label, BufferedReader reader, Trait... traits) {
        var once = new SingleUseGuard();
        StageDescription.Opener opener = (_, _) -> {
            once.use("lines", label);
            return new LinePull(label, reader);
        };
        return StageDescription.source(label, opener, traits);
    }

    /** Returns a source for the lines of a file. Each run opens and closes the file. */
    public static Stage of(Path file) {
        return ResourcePull.of(
                "lines of " + file,
                ResourcePull.Kind.LINES,
                () -> new BufferedReader(new Utf8Reader(Files.newInputStream(file))),
                reader -> Files.isRegularFile(file)
                        ? of(file.toString(), (BufferedReader) reader)
                        : of(file.toString(), (BufferedReader) reader, Trait.UNREPEATABLE),
                UserFunctions.untypedConsumer((BufferedReader reader) -> reader.close()));
    }

    /** Returns a source for the lines of an input stream. The source does not close the stream. */
    public static Stage of(InputStream in) {
        return of("input stream", new BufferedReader(new Utf8Reader(in)), Trait.UNREPEATABLE);
    }

    @Override
    public Object next() throws Exception {
        checkpoint();
        String line;
        try {
            line = reader.readLine();
        } catch (CharacterCodingException e) {
            throw new IOException(label + ": line " + (emitted() + 1) + " is not valid UTF-8; convert the text, for example with iconv", e);
        }
        return line == null ? Signal.END : emit(line);
    }

    @Override
    public void close(PipelineCloser closing) {}
}
