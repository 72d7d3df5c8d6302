package dev.braid.cli.cluster;

import dev.braid.cli.cluster.ProcessReply.StreamStart;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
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
        return encode(out -> {
            putWords(out, request.command());
            out.writeInt(request.variables().size());
            for (Map.Entry<String, String> variable : request.variables().entrySet()) {
                putBytes(out, Bytes.of(variable.getKey()));
                putBytes(out, Bytes.of(variable.getValue()));
            }
            putDuration(out, request.grace());
            putDuration(out, request.timeout().orElse(Duration.ZERO));
            putDuration(out, request.slotWait());
            putWords(out, request.fallback());
            out.writeLong(request.reservation());
        });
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
        return encode(switch (reply) {
            case ProcessReply.Ended ended -> out -> putEnded(out, ended);
            case ProcessReply.Busy() -> out -> out.writeInt(BUSY);
            case ProcessReply.Interrupted() -> out -> out.writeInt(INTERRUPTED);
            case ProcessReply.NotStarted(int exitStatus, String message, boolean isShortage) -> out -> {
                out.writeInt(NOT_STARTED);
                out.writeInt(exitStatus);
                putBytes(out, Bytes.of(message));
                out.writeInt(isShortage ? 1 : 0);
            };
            case ProcessReply.NotStored(String message) -> out -> {
                out.writeInt(NOT_STORED);
                putBytes(out, Bytes.of(message));
            };
        });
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

    private static byte[] encode(Encoder encoder) {
        var bytes = new ByteArrayOutputStream(256);
        try {
            encoder.writeTo(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new AssertionError(e); // writing to an array cannot fail
        }
        return bytes.toByteArray();
    }

    private static void putEnded(DataOutputStream out, ProcessReply.Ended ended) throws IOException {
        out.writeInt(ENDED);
        putBytes(out, Bytes.of(ended.member()));
        putBytes(out, ended.file());
        out.writeInt(ended.pid());
        out.writeInt(ended.end().termination().exitStatus());
        out.writeInt(ended.end().termination().signal());
        out.writeInt(ended.end().wasStopped() ? 1 : 0);
        out.writeInt(ended.end().leftBackgroundProcesses() ? 1 : 0);
        out.writeLong(ended.output());
        putBytes(out, ended.out().bytes());
        out.writeLong(ended.out().size());
        putBytes(out, ended.err().bytes());
        out.writeLong(ended.err().size());
        putDuration(out, ended.end().signalWait());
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

    private static void putDuration(DataOutputStream out, Duration duration) throws IOException {
        out.writeLong(duration.toSeconds());
        out.writeInt(duration.toNanosPart());
    }

    private static Duration getDuration(ByteBuffer in) {
        return Duration.ofSeconds(in.getLong(), in.getInt());
    }

    private static void putWords(DataOutputStream out, List<Bytes> words) throws IOException {
        out.writeInt(words.size());
        for (Bytes word : words) {
            putBytes(out, word);
        }
    }

    private static List<Bytes> getWords(ByteBuffer in) {
        List<Bytes> words = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            words.add(getBytes(in));
        }
        return words;
    }

    private static void putBytes(DataOutputStream out, Bytes bytes) throws IOException {
        out.writeInt(bytes.latin1().length());
        out.write(bytes.toArray());
    }

    private static Bytes getBytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return Bytes.of(bytes, 0, bytes.length);
    }

    private interface Encoder {

        void writeTo(DataOutputStream out) throws IOException;
    }
}
