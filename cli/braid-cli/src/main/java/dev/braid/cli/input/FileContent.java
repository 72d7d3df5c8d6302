package dev.braid.cli.input;

import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The kind of data in a file that is about to be overwritten, as inferred from the start of the file. */
public enum FileContent {
    /** The file is missing, empty, or not a regular file. */
    NOTHING("nothing"),
    JSON_LINES("JSON lines"),
    JOB_LOG("a job log"),
    PAGE("a report"),
    TRACE("a trace"),
    OTHER("other data");

    private static final int HEAD_BYTES = 65_536;

    private final String description;

    FileContent(String description) {
        this.description = description;
    }

    /** Examines a file. Never reads from a pipe or a device. */
    public static FileContent of(Bytes file) {
        if (!FileStatus.hasContent(file)) {
            return NOTHING;
        }
        String head = head(file);
        if (head.startsWith("<!doctype html>") && head.contains("<title>Braid")) {
            return PAGE;
        }
        if (head.startsWith("[\n{\"ph\":")) {
            return TRACE;
        }
        if (contains(head, "^(Seq\tHost\tStarttime\t|\\d+\t\\S+\t\\d+\\.\\d+\t *\\d+\\.\\d+(\t-?\\d+){4}\t)")) {
            return JOB_LOG;
        }
        boolean isJson = contains(head, "\"seq\": ?\\d") || contains(file.latin1(), "\\.(jsonl|ndjson)(\\.(gz|bz2|xz|zst))?$");
        return isJson ? JSON_LINES : OTHER;
    }

    private static String head(Bytes file) {
        try (InputStream text = new TextStream(FdInput.open(file))) {
            return new String(text.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean contains(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).find();
    }

    /** Returns whether the file contains data recorded by a run, such as a job log or a report, in a format other than {@code written}. */
    public boolean isRecordOtherThan(FileContent written) {
        return this != NOTHING && this != OTHER && this != written;
    }

    public String description() {
        return description;
    }
}
