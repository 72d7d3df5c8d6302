package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream into blocks of whole records, for the standard input of one process each. One block is read ahead. Whoever takes a line
 * must {@linkplain StandardInput#release release} its block.
 */
public final class BlockSource implements JobSource {

    /** How much more is read while a complete block waits to be taken. */
    private static final int EAGER_BYTES = 1 << 20;

    private final BlockCutter cutter;
    private final PagePool pool;
    private final ReadAhead<Job> ahead = new ReadAhead<>(0);

    /** Written by the reading thread. */
    private volatile long count;

    private volatile boolean isCountFinal;

    // Used by the reading thread.
    private long offset;
    private String header = "";

    /**
     * Starts to read.
     *
     * @param header whether each block begins with the first line of the stream
     */
    public BlockSource(InputStream in, BlockCutter cutter, Header header, PagePool pool) {
        this.cutter = cutter;
        this.pool = pool;
        ahead.start(() -> read(in, header));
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
                isCountFinal = buffer.length() == 0 || add(buffer.remove(buffer.length()));
                return;
            }
            buffer.append(chunk, read);
            cutter.accept(chunk, read);
            for (int length = cutter.nextBlockLength(); length > 0; length = cutter.nextBlockLength()) {
                if (!add(buffer.remove(length))) {
                    return;
                }
            }
        }
    }

    private boolean add(Block block) {
        long from = offset;
        offset += block.length();
        long number = count + 1;
        count = number;
        return ahead.add(job(number, from, offset, StandardInput.of(new Bytes(header), block)), 1);
    }

    /** Returns the line of a block, which has no argument. Its text tells the place of the block in the input. */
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
