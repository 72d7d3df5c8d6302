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
 * Reads the lines that {@code --jsonl} has printed, one at a time. Leaves out what is none: the last line if it was cut off, because the command
 * was killed or the disk was full, and whatever else has got into the file. For use by one thread at a time.
 */
final class StoredJobs {

    /** A file that has nothing else so far is something else. */
    private static final int MAX_LEFT_OUT_FIRST = 100;

    private final JsonFactory factory = JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION).build(); // UTF-8, without reading ahead
    private final JsonLinesInput text;
    private JsonParser json;
    private boolean hasLines;
    private long leftOut;
    private boolean isCutOff;

    /** @param text in UTF-8 */
    StoredJobs(InputStream text) throws IOException {
        this.text = new JsonLinesInput(text);
        this.json = factory.createParser(this.text);
    }

    /**
     * Returns the next line; empty at the end.
     *
     * @throws IOException if the text cannot be read, or is something else; the message says what
     */
    Optional<StoredJob> next() throws IOException {
        while (hasLines || leftOut < MAX_LEFT_OUT_FIRST) {
            try {
                if (json.nextToken() == null) {
                    break;
                }
                StoredJob job = StoredJob.read(json);
                hasLines = true;
                return Optional.of(job);
            } catch (JsonProcessingException e) {
                boolean isRead = json.releaseBuffered(OutputStream.nullOutputStream()) == 0;
                leaveOut(isRead);
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
                leaveOut(false);
            }
        }
        if (!hasLines && leftOut > 0) {
            throw new IOException("not the output of braid run --jsonl");
        }
        return Optional.empty();
    }

    /** @param mayContinue whether the line was right as far as it was read */
    private void leaveOut(boolean mayContinue) throws IOException {
        boolean hasNext = text.skipLine();
        if (!hasNext && mayContinue) {
            isCutOff = true;
        } else {
            leftOut++;
        }
        json = factory.createParser(text);
    }

    /** Returns how many lines of the text were left out, except for one that was cut off at the end. */
    long leftOut() {
        return leftOut;
    }

    /** Returns whether the last line was incomplete, and is left out. */
    boolean isCutOff() {
        return isCutOff;
    }
}
