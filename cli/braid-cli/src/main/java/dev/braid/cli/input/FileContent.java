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
    /** The file is missing, blank, or not a regular file. */
    NOTHING("nothing"),
    JSON_LINES("JSON lines"),
    JOB_LOG("a job log"),
    PAGE("a report"),
    TRACE("a trace"),
    OTHER("other data");

    private static final int HEAD_BYTES = 65_536;

    // These match the files of all versions, even if a killed run has left them unfinished. They must not match other programs' files.
    private static final String PAGE_START =
            "^<!doctype html>\n<html lang=\"en\">\n<head>\n(<meta .*\n){1,5}<link rel=\"icon\" href=\"data:,\">\n<title>Braid</title>\n";
    private static final String TRACE_START =
            "^\\[\n(\n]$|\\{\"ph\":\"M\",\"name\":\"process_name\",\"pid\":\\d+,\"tid\":0,\"args\":\\{\"name\":\"braid run\"})";

    /** Matches the header or, because {@code +FILE} has none, an entry. GNU parallel's logs match too, and their hosts may have spaces. */
    private static final String JOB_LOG_START =
            "^\n*(Seq\tHost\tStarttime\t|\\d+\t[^\t\n]+\t\\d+\\.\\d+\t *\\d+\\.\\d+(\t-?\\d+){4}\t)";

    private final String description;

    FileContent(String description) {
        this.description = description;
    }

    /** Examines a file. Never reads from a pipe or a device. */
    public static FileContent of(Bytes file) {
        if (!FileStatus.hasContent(file)) {
            return NOTHING;
        }
        try (InputStream text = new TextStream(FdInput.open(file))) {
            return ofHead(new String(text.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1));
        } catch (IOException _) {
            return OTHER;
        }
    }

    private static FileContent ofHead(String head) {
        if (head.isBlank() && head.length() < HEAD_BYTES) { // echo > FILE is a common way to empty a file
            return NOTHING;
        }
        if (contains(head, PAGE_START)) {
            return PAGE;
        }
        if (contains(head, TRACE_START)) {
            return TRACE;
        }
        if (contains(head, JOB_LOG_START)) {
            return JOB_LOG;
        }
        return contains(head, "\"seq\": ?\\d") ? JSON_LINES : OTHER;
    }

    private static boolean contains(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).find();
    }

    /** Returns whether a file with this content may be overwritten with {@code written}. */
    public boolean isReplaceableBy(FileContent written) {
        return this == NOTHING || this == written;
    }

    public String description() {
        return description;
    }
}
