package dev.braid.internal.wire;

import dev.braid.internal.text.SafeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Serializes the exceptions that user code throws. Each exception is sent in up to three forms, and the caller uses the first readable
 * form:
 *
 * <ol>
 *   <li>the exception as a whole, if it can be serialized;
 *   <li>a list of {@link ThrownPart}s, so that only the exceptions that cannot be written or read are replaced;
 *   <li>the exception's {@link ThrownText}.
 * </ol>
 *
 * <p>The parts may accompany a serializable exception, because the member cannot know which classes the caller lacks or rejects.
 */
public final class ThrownCodec {

    /** Limits how many causes and suppressed exceptions are inspected, because they may form a cycle. */
    private static final int MAX_INSPECTED = 64;

    private ThrownCodec() {}

    /** Serializes an exception. Never throws, even if the exception's own methods do. */
    public static Payload write(Throwable thrown) {
        Payload object;
        String problem = "";
        try {
            object = ObjectCodec.write(thrown);
        } catch (Throwable e) { // The exception's own methods may throw anything, and without a response the caller would wait forever.
            object = Payload.EMPTY;
            problem = UnserializablePart.describe(thrown, e);
        }
        return write(thrown, object, problem);
    }

    private static Payload write(Throwable thrown, Payload object, String problem) {
        boolean needsParts = object.isEmpty() || (object.size() <= ThrownPart.MAX_BYTES && mayBeUnknownToCaller(thrown));
        ThrownText text = ThrownText.of(thrown);
        Payload parts = needsParts ? ThrownPart.writeAll(thrown, text) : Payload.EMPTY;
        return new Payload(Frames.write(out -> {
            object.write(out);
            Frames.writeText(out, problem);
            text.write(out);
            parts.write(out);
        }));
    }

    /**
     * Returns whether the exception chain may contain a class that the caller lacks. The caller always has the JDK's and Braid's classes,
     * so a chain that contains only those classes needs no parts.
     */
    private static boolean mayBeUnknownToCaller(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < chain.size(); i++) {
            Throwable next = chain.get(i);
            if (i == MAX_INSPECTED || !isKnownPackage(next.getClass().getPackageName())) {
                return true;
            }
            Throwable cause = SafeText.cause(next);
            if (cause != null) {
                chain.add(cause);
            }
            Collections.addAll(chain, next.getSuppressed());
        }
        return false;
    }

    private static boolean isKnownPackage(String name) {
        return name.startsWith("java.") || name.equals("dev.braid") || name.startsWith("dev.braid.internal.")
                || name.startsWith("dev.braid.cli.");
    }

    /** Returns the exception, with a stand-in for each part that could not be sent. */
    public static Throwable read(Payload payload, ObjectCodec codec) {
        return Frames.read(payload.all(), in -> {
            Payload object = Payload.read(in);
            String problem = Frames.readText(in);
            try {
                if (!object.isEmpty() && codec.read(object) instanceof Throwable thrown) {
                    return thrown;
                }
            } catch (Throwable e) { // the exception's own methods may throw anything
                problem = SafeText.of(e);
            }
            ThrownText text = ThrownText.read(in);
            Payload parts = Payload.read(in);
            try {
                return parts.isEmpty() ? text.standIn(problem, null) : ThrownAssembler.assemble(parts, text, codec);
            } catch (IOException | StackOverflowError e) {
                // The parts are unreadable, too large for a filter, or nested too deeply for this thread's stack.
                return text.standIn(problem, null);
            }
        });
    }
}
