package dev.braid.cli.view;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.DateTimeException;
import java.util.Optional;

/**
 * Reads jobs from {@code --jsonl} output, one at a time. Skips lines that are not valid jobs, including a last line that was truncated
 * because the command was killed or the disk was full. Not thread-safe.
 */
final class StoredJobs {

    /** A job, and what its line says about its run. */
    record Line(StoredJob job, StoredRunFields run) {}

    /** A file that starts with this many invalid lines is assumed not to be {@code --jsonl} output. */
    private static final int MAX_LEFT_OUT_FIRST = 100;

    // The input is always UTF-8, and charset detection would read ahead.
    private final JsonFactory factory = JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION).build();
    private final JsonLinesInput text;
    private JsonParser json;
    private boolean hasJobs;
    private long leftOut;
    private boolean isCutOff;

    /** @param text the JSON lines, encoded in UTF-8 */
    StoredJobs(InputStream text) throws IOException {
        this.text = new JsonLinesInput(text);
        this.json = factory.createParser(this.text);
    }

    /**
     * Returns the next job, or empty at the end of the input.
     *
     * @throws IOException if the input cannot be read or is not {@code --jsonl} output
     */
    Optional<Line> next() throws IOException {
        while (hasJobs || leftOut < MAX_LEFT_OUT_FIRST) {
            try {
                if (json.nextToken() == null) {
                    break;
                }
                var run = new StoredRunFields();
                var line = new Line(StoredJob.read(json, run), run);
                hasJobs = true;
                return Optional.of(line);
            } catch (JsonProcessingException e) {
                boolean isRead = json.releaseBuffered(OutputStream.nullOutputStream()) == 0;
                leaveOut(isRead);
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
                leaveOut(false);
            }
        }
        if (!hasJobs && leftOut > 0) {
            throw new IOException("not the output of braid run --jsonl");
        }
        return Optional.empty();
    }

    /** @param mayContinue whether the line was valid as far as it was read, so that it may just be truncated */
    private void leaveOut(boolean mayContinue) throws IOException {
        boolean hasNext = text.skipLine();
        if (!hasNext && mayContinue) {
            isCutOff = true;
        } else {
            leftOut++;
        }
        json = factory.createParser(text);
    }

    /** Returns the number of invalid lines that were skipped, not counting a truncated last line. */
    long leftOut() {
        return leftOut;
    }

    /** Returns whether the last line was skipped because it was truncated. */
    boolean isCutOff() {
        return isCutOff;
    }
}
