package dev.braid.internal.wire;

import dev.braid.EngineException;
import dev.braid.internal.text.SafeText;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes an exception in a form that any caller can read, regardless of the caller's classes and deserialization filters. */
record ThrownText(String type, @Nullable String message, List<StackTraceElement> stack) {

    private static final int MAX_FRAMES = 256;

    static ThrownText of(Throwable thrown) {
        StackTraceElement[] frames = SafeText.stack(thrown);
        List<StackTraceElement> stack = new ArrayList<>(Arrays.asList(frames).subList(0, Math.min(frames.length, MAX_FRAMES)));
        stack.removeIf(Objects::isNull);
        return new ThrownText(thrown.getClass().getName(), SafeText.message(thrown), stack);
    }

    void write(DataOutput out) throws IOException {
        Frames.writeText(out, type);
        Frames.writeText(out, String.valueOf(message));
        out.writeInt(stack.size());
        for (StackTraceElement frame : stack) {
            Frames.writeText(out, frame.getClassName());
            Frames.writeText(out, frame.getMethodName());
            Frames.writeText(out, String.valueOf(frame.getFileName()));
            out.writeInt(frame.getLineNumber());
        }
    }

    static ThrownText read(DataInput in) throws IOException {
        return new ThrownText(Frames.readText(in), readNullable(in), Frames.readList(in, ThrownText::readFrame));
    }

    /** Like {@link #write}, but omits the outermost frames that this stack trace shares with {@code root}. */
    void writeRelativeTo(ThrownText root, DataOutput out) throws IOException {
        int mismatch = Arrays.mismatch(stack.reversed().toArray(), root.stack.reversed().toArray());
        int shared = mismatch < 0 ? stack.size() : mismatch;
        new ThrownText(type, message, stack.subList(0, stack.size() - shared)).write(out);
        out.writeInt(root.stack.size() - shared);
    }

    static ThrownText readRelativeTo(ThrownText root, DataInput in) throws IOException {
        ThrownText own = read(in);
        return new ThrownText(own.type, own.message, Stream.concat(own.stack.stream(), root.stack.stream().skip(in.readInt())).toList());
    }

    StackTraceElement[] frames() {
        return stack.toArray(new StackTraceElement[0]);
    }

    boolean matchesMessage(Throwable thrown) {
        return String.valueOf(message).equals(String.valueOf(thrown.getMessage()));
    }

    /** Returns the original exception's type and message, and the reason for replacing that exception. */
    String explain(String problem) {
        return type + ": " + message + " (the exception itself could not be sent: " + problem + ")";
    }

    Throwable standIn(String problem, @Nullable Throwable cause) {
        return restoreStack(cause == null ? new EngineException(explain(problem)) : new EngineException(explain(problem), cause));
    }

    Throwable restoreStack(Throwable thrown) {
        thrown.setStackTrace(frames());
        return thrown;
    }

    private static StackTraceElement readFrame(DataInput in) throws IOException {
        return new StackTraceElement(Frames.readText(in), Frames.readText(in), readNullable(in), in.readInt());
    }

    private static @Nullable String readNullable(DataInput in) throws IOException {
        String text = Frames.readText(in);
        return text.equals("null") ? null : text;
    }
}
