package dev.braid.cli.cluster;

import dev.braid.cli.cluster.ProcessReply.StreamStart;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes and decodes requests and replies. Java serialization of these records would take longer than starting a process. The format has
 * no version of its own, so any change requires a new version of the library's protocol.
 */
final class ProcessCodec {

    private static final int ENDED = 0;
    private static final int BUSY = 1;
    private static final int NOT_STARTED = 2;
    private static final int NOT_STORED = 3;
    private static final int INTERRUPTED = 4;

    private ProcessCodec() {}

    static byte[] write(ProcessRequest request) {
        Output out = new Output().putWords(request.command());
        out.putInt(request.variables().size());
        request.variables().forEach((name, value) -> out.putText(name).putText(value));
        return out.putDuration(request.grace())
                .putDuration(request.timeout().orElse(Duration.ZERO))
                .putDuration(request.slotWait())
                .putWords(request.fallback())
                .putLong(request.reservation())
                .toArray();
    }

    static ProcessRequest readRequest(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Bytes> command = getWords(in);
        Map<String, String> variables = new HashMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            variables.put(getBytes(in).text(), getBytes(in).text());
        }
        Duration grace = getDuration(in);
        Optional<Duration> timeout = Optional.of(getDuration(in)).filter(Duration::isPositive);
        return new ProcessRequest(command, variables, grace, timeout, getDuration(in), getWords(in), in.getLong());
    }

    static byte[] write(ProcessReply reply) {
        Output out = switch (reply) {
            case ProcessReply.Ended ended -> new Output()
                    .putInt(ENDED)
                    .putText(ended.member())
                    .putBytes(ended.file())
                    .putInt(ended.pid())
                    .putInt(ended.end().termination().exitStatus())
                    .putInt(ended.end().termination().signal())
                    .putInt(ended.end().wasStopped() ? 1 : 0)
                    .putInt(ended.end().leftBackgroundProcesses() ? 1 : 0)
                    .putLong(ended.output())
                    .putBytes(ended.out().bytes())
                    .putLong(ended.out().size())
                    .putBytes(ended.err().bytes())
                    .putLong(ended.err().size())
                    .putDuration(ended.end().signalWait());
            case ProcessReply.Busy() -> new Output().putInt(BUSY);
            case ProcessReply.Interrupted() -> new Output().putInt(INTERRUPTED);
            case ProcessReply.NotStarted(int exitStatus, String message, boolean isShortage) ->
                    new Output().putInt(NOT_STARTED).putInt(exitStatus).putText(message).putInt(isShortage ? 1 : 0);
            case ProcessReply.NotStored(String message) -> new Output().putInt(NOT_STORED).putText(message);
        };
        return out.toArray();
    }

    static ProcessReply readReply(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int kind = in.getInt();
        return switch (kind) {
            case ENDED -> getEnded(in);
            case BUSY -> new ProcessReply.Busy();
            case INTERRUPTED -> new ProcessReply.Interrupted();
            case NOT_STARTED -> new ProcessReply.NotStarted(in.getInt(), getBytes(in).text(), in.getInt() != 0);
            case NOT_STORED -> new ProcessReply.NotStored(getBytes(in).text());
            default -> throw new IllegalArgumentException("a member sent a reply of unknown kind " + kind);
        };
    }

    private static ProcessReply.Ended getEnded(ByteBuffer in) {
        String member = getBytes(in).text();
        Bytes file = getBytes(in);
        int pid = in.getInt();
        var termination = new TerminationStatus(in.getInt(), in.getInt());
        boolean wasStopped = in.getInt() != 0;
        boolean leftBackgroundProcesses = in.getInt() != 0;
        long output = in.getLong();
        var out = new StreamStart(getBytes(in), in.getLong());
        var err = new StreamStart(getBytes(in), in.getLong());
        var end = new ProcessEnd(termination, wasStopped, leftBackgroundProcesses, getDuration(in));
        return new ProcessReply.Ended(member, file, pid, end, output, out, err);
    }

    private static Duration getDuration(ByteBuffer in) {
        return Duration.ofSeconds(in.getLong(), in.getInt());
    }

    private static List<Bytes> getWords(ByteBuffer in) {
        List<Bytes> words = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            words.add(getBytes(in));
        }
        return words;
    }

    private static Bytes getBytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return Bytes.of(bytes, 0, bytes.length);
    }

    /** A growable buffer that writes values in the format that {@link ByteBuffer} reads. */
    private static final class Output {

        private final ByteArrayOutputStream out = new ByteArrayOutputStream(256);

        Output putInt(int number) {
            out.writeBytes(new byte[] {(byte) (number >> 24), (byte) (number >> 16), (byte) (number >> 8), (byte) number});
            return this;
        }

        Output putLong(long number) {
            return putInt((int) (number >> Integer.SIZE)).putInt((int) number);
        }

        Output putDuration(Duration duration) {
            return putLong(duration.toSeconds()).putInt(duration.toNanosPart());
        }

        Output putBytes(Bytes bytes) {
            putInt(bytes.latin1().length());
            out.writeBytes(bytes.toArray());
            return this;
        }

        Output putWords(List<Bytes> words) {
            putInt(words.size());
            words.forEach(this::putBytes);
            return this;
        }

        Output putText(String text) {
            return putBytes(Bytes.of(text));
        }

        byte[] toArray() {
            return out.toByteArray();
        }
    }
}
