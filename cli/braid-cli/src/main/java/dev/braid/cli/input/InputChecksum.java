package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * A checksum that identifies an input: CRC-32C followed by CRC-32, and never 0. With only 32 bits, about 100 pairs among a million lines
 * would collide. Stored files depend on the exact value. Not thread-safe.
 */
public final class InputChecksum implements Checksum {

    private final CRC32C high = new CRC32C();
    private final CRC32 low = new CRC32();

    /** Returns the checksum of a job's arguments. They do not change if a table is saved with other quotes or line endings. */
    public static long of(List<Bytes> arguments) {
        var checksum = new InputChecksum();
        for (Bytes argument : arguments) {
            checksum.update(argument.toArray());
            checksum.update(0);
        }
        return checksum.getValue();
    }

    @Override
    public void update(int b) {
        high.update(b);
        low.update(b);
    }

    @Override
    public void update(byte[] bytes, int from, int length) {
        high.update(bytes, from, length);
        low.update(bytes, from, length);
    }

    @Override
    public long getValue() {
        long value = (high.getValue() << Integer.SIZE) | low.getValue();
        return value == 0 ? 1 : value;
    }

    @Override
    public void reset() {
        high.reset();
        low.reset();
    }
}
