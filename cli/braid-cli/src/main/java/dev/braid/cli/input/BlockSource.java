package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into blocks of whole records, each of which becomes the standard input of a job. Reads one block ahead. The consumer must
 * {@linkplain StandardInput#release release} the block of every job that it takes.
 */
public final class BlockSource implements JobSource {

    /** The number of additional bytes to read while a complete block is waiting to be taken. */
    private static final int EAGER_BYTES = 1 << 20;

    private final InputGuard guard;
    private final BlockCutter cutter;
    private final PagePool pool;
    private final ReadAhead<Job> ahead = new ReadAhead<>(0);

    /** The number of blocks read so far. Written by the reader thread. */
    private volatile long count;

    private volatile boolean isCountFinal;

    // Accessed only by the reader thread.
    private long offset;
    private String header = "";

    /**
     * Starts reading.
     *
     * @param header determines whether a header line is repeated at the start of each block
     */
    public BlockSource(InputStream in, BlockCutter cutter, Header header, PagePool pool) {
        this.guard = InputGuard.of(in);
        this.cutter = cutter;
        this.pool = pool;
        ahead.start(() -> read(header == Header.NONE ? in : new BufferedInputStream(in), header)); // a header is read byte by byte
    }

    private void read(InputStream in, Header first) {
        try (in; var buffer = new BlockBuffer(pool)) {
            offset = first.skip(in);
            header = first.read(in);
            offset += header.length();
            readBlocks(in, buffer);
            ahead.finish(null);
        } catch (IOException e) {
            ahead.finish("the input could not be read after byte " + offset + ": " + e.getMessage());
        } catch (OutOfMemoryError e) {
            ahead.finish("the input could not be read after byte " + offset + ": out of memory; "
                    + (first != Header.NONE && header.isEmpty() ? "check that the header ends with a newline" : "use a smaller --block or -j"));
        }
    }

    private void readBlocks(InputStream in, BlockBuffer buffer) throws IOException {
        byte[] chunk = new byte[PagePool.PAGE_BYTES];
        while (buffer.length() < EAGER_BYTES || ahead.awaitRoom()) {
            int read = in.read(chunk, 0, Math.min(chunk.length, cutter.room()));
            if (read < 0) {
                if (cutter.isPlausibleEnd()) {
                    guard.confirmPlausibleLastRecord();
                } else if (cutter.isInsideRecord()) {
                    guard.confirmLastRecord();
                }
                isCountFinal = buffer.length() == 0 || add(buffer, buffer.length());
                return;
            }
            buffer.append(chunk, read);
            cutter.accept(chunk, read);
            for (int length = cutter.nextBlockLength(); length > 0; length = cutter.nextBlockLength()) {
                if (!add(buffer, length)) {
                    return;
                }
            }
        }
    }

    private boolean add(BlockBuffer buffer, int length) throws IOException {
        guard.confirmReads();
        Block block = buffer.remove(length);
        long from = offset;
        offset += block.length();
        long number = count + 1;
        count = number;
        return ahead.add(job(number, from, offset, StandardInput.of(new Bytes(header), block)), 1);
    }

    /** Returns the job for a block. The job has no arguments, and its content describes the block's byte range in the input. */
    static Job job(long number, long from, long to, StandardInput block) {
        return new Job(number, Bytes.of("bytes " + from + "-" + (to - 1)), List.of(), List.of(), Instant.now(), "", block);
    }

    @Override
    public @Nullable Job next() {
        return ahead.take();
    }

    @Override
    public long jobCount() {
        return count;
    }

    @Override
    public boolean isCountFinal() {
        return isCountFinal;
    }

    @Override
    public void close() {
        ahead.close();
        pool.cancel();
    }
}
