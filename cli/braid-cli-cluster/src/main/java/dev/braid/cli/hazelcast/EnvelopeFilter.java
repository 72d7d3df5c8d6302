package dev.braid.cli.hazelcast;

import com.hazelcast.config.ClassFilter;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Restricts the classes that a member with a secret deserializes before authentication. It allows Braid's envelopes, which hold only bytes,
 * and the exceptions that Hazelcast members send each other. If those exceptions were rejected, an operation would hang after a membership
 * change instead of being retried.
 */
final class EnvelopeFilter extends ClassFilter {

    private static final Set<String> EXCEPTION_PARTS = Set.of(
            "java.lang.StackTraceElement", "[Ljava.lang.StackTraceElement;", "java.util.ArrayList", "java.util.Collections$EmptyList",
            "com.hazelcast.version.MemberVersion");

    private static final Pattern EXCEPTION_PACKAGES =
            Pattern.compile("java\\.(?:lang|io|net|util|util\\.concurrent)\\.\\w+|com\\.hazelcast\\.(?!shaded\\.).+");

    private final Consumer<String> onRejected;

    /** @param onRejected receives the name of each rejected class, which is untrusted input */
    EnvelopeFilter(Consumer<String> onRejected) {
        this.onRejected = onRejected;
        // Register these with the superclass, because Hazelcast ignores a filter whose own lists are empty.
        addClasses("dev.braid.hazelcast.MemberCall", SignedOutputCall.class.getName(), byte[].class.getName());
    }

    @Override
    public boolean isListed(String name) {
        if (super.isListed(name) || EXCEPTION_PARTS.contains(name) || isException(name)) {
            return true;
        }
        onRejected.accept(name);
        return false;
    }

    private static boolean isException(String name) {
        try {
            return EXCEPTION_PACKAGES.matcher(name).matches()
                    && Throwable.class.isAssignableFrom(Class.forName(name, false, ClassFilter.class.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}
