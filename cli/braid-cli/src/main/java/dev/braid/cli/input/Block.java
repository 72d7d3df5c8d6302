package dev.braid.cli.input;

import dev.braid.cli.input.PagePool.Page;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** A reference to a block of input. The pages that store the block are not reused until the reference is released. Not thread-safe. */
public final class Block {

    private final PagePool pool;
    private final int start;
    private final int length;

    /** Empty once this reference has been released. */
    private List<Page> pages;

    /** @param start the offset of the first byte in the first page */
    Block(PagePool pool, List<Page> pages, int start, int length) {
        this.pool = pool;
        this.pages = List.copyOf(pages);
        this.start = start;
        this.length = length;
        pool.openBlock(this.pages);
    }

    int length() {
        return length;
    }

    /** Returns another reference to the same bytes. */
    Block retain() {
        return new Block(pool, pages(), start, length);
    }

    void writeTo(OutputStream out) throws IOException {
        int offset = start;
        int remaining = length;
        for (Page page : pages()) {
            int count = Math.min(remaining, PagePool.PAGE_BYTES - offset);
            page.store.writeTo(out, page.position + offset, count);
            remaining -= count;
            offset = 0;
        }
    }

    /** Releases this reference. Further calls have no effect. */
    void release() {
        if (!pages.isEmpty()) {
            pool.releaseBlock(pages);
            pages = List.of();
        }
    }

    private List<Page> pages() {
        if (pages.isEmpty()) {
            throw new IllegalStateException("the block has been released");
        }
        return pages;
    }
}
