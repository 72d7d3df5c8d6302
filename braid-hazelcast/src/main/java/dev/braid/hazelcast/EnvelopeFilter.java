package dev.braid.hazelcast;

import com.hazelcast.config.ClassFilter;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Restricts the classes that a hardened member deserializes before authentication. It allows Braid's envelope, which holds only bytes,
 * and the exceptions that Hazelcast members send each other. If those exceptions were rejected, an operation would hang after a membership
 * change instead of being retried.
 */
final class EnvelopeFilter extends ClassFilter {

    private static final Set<String> EXCEPTION_PARTS = Set.of(
            "java.lang.StackTraceElement", "[Ljava.lang.StackTraceElement;", "java.util.ArrayList", "java.util.Collections$EmptyList",
            "com.hazelcast.version.MemberVersion");

    private static final Pattern EXCEPTION_PACKAGES =
            Pattern.compile("java\\.(?:lang|io|net|util|util\\.concurrent)\\.\\w+|com\\.hazelcast\\.(?!shaded\\.).+");

    EnvelopeFilter() {
        // Register these with the superclass, because Hazelcast ignores a filter whose own lists are empty.
        addClasses(MemberCall.class.getName(), byte[].class.getName());
    }

    @Override
    public boolean isListed(String name) {
        return super.isListed(name) || EXCEPTION_PARTS.contains(name) || isException(name);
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
