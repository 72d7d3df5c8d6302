package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the rows of one list, and then replays them in a cycle. A long list spills to a {@link SpillStore}. If that fails, only replaying
 * throws, because most lists are never replayed. Not thread-safe.
 *
 * <p>Rereading the input would need no storage, but a pipe cannot be reread, and a file may have changed.
 */
final class ReplayList {

    private static final int CHUNK_BYTES = 256 << 10;

    /** Written in place of the number of arguments if the content is the only argument. */
    private static final int WHOLE_LINE = -1;

    private final SpillStore store;
    private final List<SpillStore.Chunk> chunks = new ArrayList<>();

    /** The rows that follow the last chunk. */
    private final ByteArrayOutputStream tail = new ByteArrayOutputStream();

    private final DataOutputStream out = new DataOutputStream(tail);
    private List<Bytes> columnNames = List.of();
    private long size;
    private @Nullable IOException failure;
    private ByteBuffer in = ByteBuffer.allocate(0);
    private int nextChunk;

    ReplayList(SpillStore store) {
        this.store = store;
    }

    long size() {
        return size;
    }

    /** Records a row. Must not be called after {@link #next}. */
    void add(Job row) {
        size++;
        columnNames = row.columnNames();
        if (failure != null) {
            return;
        }
        try {
            if (tail.size() >= CHUNK_BYTES) {
                chunks.add(store.add(tail.toByteArray()));
                tail.reset();
            }
            writeRow(row);
        } catch (IOException e) {
            failure = e;
        }
    }

    /** Returns the next row, starting over after the last one. The list must not be empty. */
    Job next() throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (!in.hasRemaining()) {
            in = ByteBuffer.wrap(nextChunk < chunks.size() ? chunks.get(nextChunk).read() : tail.toByteArray());
            nextChunk = (nextChunk + 1) % (chunks.size() + 1);
        }
        return readRow();
    }

    private void writeRow(Job row) throws IOException {
        out.writeLong(row.number());
        out.writeLong(ChronoUnit.NANOS.between(Instant.EPOCH, row.readAt()));
        writeText(Bytes.of(row.problem()));
        writeText(row.content());
        if (row.arguments().equals(List.of(row.content()))) {
            out.writeInt(WHOLE_LINE);
            return;
        }
        out.writeInt(row.arguments().size());
        for (Bytes argument : row.arguments()) {
            writeText(argument);
        }
    }

    private void writeText(Bytes text) throws IOException {
        out.writeInt(text.latin1().length());
        out.write(text.toArray());
    }

    private Job readRow() {
        long number = in.getLong();
        Instant readAt = Instant.EPOCH.plusNanos(in.getLong());
        String problem = readText().text();
        Bytes content = readText();
        int count = in.getInt();
        List<Bytes> arguments = count == WHOLE_LINE ? List.of(content) : new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            arguments.add(readText());
        }
        return new Job(number, content, arguments, columnNames, readAt, problem, StandardInput.EMPTY);
    }

    private Bytes readText() {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return Bytes.of(bytes, 0, bytes.length);
    }
}
