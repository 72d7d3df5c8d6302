package dev.braid.examples.pipelines.logs;

import dev.braid.Context;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** One version of a compressed log. The checksum distinguishes a repaired file from the original. */
record LogFile(Path path, long checksum) {

    /** Returns the {@code .gz} files in {@code directory}. */
    static List<LogFile> list(Path directory) throws IOException {
        List<LogFile> logs = new ArrayList<>();
        try (var paths = Files.newDirectoryStream(directory, "*.gz")) {
            for (Path path : paths) {
                Context.current().throwIfCancelled();
                logs.add(new LogFile(path, checksumOf(path)));
            }
        }
        return logs;
    }

    String name() {
        return path.getFileName().toString();
    }

    /** Emits the file's lines. The file is closed even if it turns out not to be in gzip format. */
    Pipeline<LogLine> lines() {
        return Pipeline.using(() -> Files.newInputStream(path), LogFile::unzipped)
                .mapError(failure -> new IOException("cannot read " + this + ": " + failure, failure))
                .zip(Pipeline.range(1, Long.MAX_VALUE), (text, number) -> new LogLine(this, number, text));
    }

    @Override
    public String toString() {
        return name();
    }

    private static long checksumOf(Path path) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(path), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }

    /** Avoids the JDK's {@code GZIPInputStream}, which mistakes a damaged header in a concatenated file for the end of the file. */
    private static Pipeline<String> unzipped(InputStream in) {
        return Pipeline.using(
                () -> GzipCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true).get(), Pipeline::lines);
    }
}
