package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.SingleUseGuard;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Emits the lines of a text file or input stream. */
public final class LinePull extends BlockingSourcePull {

    private final LineReader reader;

    private LinePull(OpeningContext opening, LineReader reader) {
        super(opening);
        this.reader = reader;
    }

    private static Stage of(LineReader reader, Trait... traits) {
        var once = new SingleUseGuard();
        StageDescription.Opener opener = (opening, _) -> {
            once.use("lines", reader.label());
            return new LinePull(opening, reader);
        };
        return StageDescription.source(reader.label(), opener, traits);
    }

    /** Returns a source for the lines of a file. Each run opens and closes the file. */
    public static Stage of(Path file) {
        return ResourcePull.of(
                "lines of " + file,
                ResourcePull.Kind.LINES,
                () -> new LineReader(file.toString(), Files.newInputStream(file)),
                reader -> Files.isRegularFile(file) ? of((LineReader) reader) : of((LineReader) reader, Trait.UNREPEATABLE),
                UserFunctions.untypedConsumer((LineReader reader) -> reader.close()));
    }

    /** Returns a source for the lines of an input stream. The source does not close the stream. */
    public static Stage of(InputStream in) {
        return of(new LineReader("input stream", in), Trait.UNREPEATABLE);
    }

    @Override
    Object read() throws Exception {
        String line = reader.readLine();
        return line == null ? Signal.END : line;
    }
}
