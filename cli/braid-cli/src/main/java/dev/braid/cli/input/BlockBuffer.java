package dev.braid.cli.input;

import static dev.braid.cli.input.PagePool.PAGE_BYTES;

import dev.braid.cli.input.PagePool.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Holds the bytes that have been read but not yet assigned to a block. Confined to one thread. */
final class BlockBuffer implements AutoCloseable {

    private final PagePool pool;
    private final List<Page> pages = new ArrayList<>();

    // Offsets from the start of the first page.
    private long start;
    private long end;

    BlockBuffer(PagePool pool) {
        this.pool = pool;
    }

    int length() {
        return (int) (end - start);
    }

    void append(byte[] bytes, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int offset = (int) (end % PAGE_BYTES);
            if (offset == 0) {
                pages.add(pool.take());
            }
            int count = Math.min(length - done, PAGE_BYTES - offset);
            Page page = pages.getLast();
            page.store.put(page.position + offset, bytes, done, count);
            done += count;
            end += count;
        }
    }

    /** Removes the first {@code length} bytes and returns them as a block, without copying. The length must be positive. */
    Block remove(int length) {
        Block block = new Block(pool, pages.subList(0, (int) Math.ceilDiv(start + length, PAGE_BYTES)), (int) start, length);
        start += length;
        List<Page> consumed = pages.subList(0, (int) (start / PAGE_BYTES));
        for (Page page : consumed) {
            pool.release(page);
            start -= PAGE_BYTES;
            end -= PAGE_BYTES;
        }
        consumed.clear();
        return block;
    }

    @Override
    public void close() {
        pool.finish();
    }
}
