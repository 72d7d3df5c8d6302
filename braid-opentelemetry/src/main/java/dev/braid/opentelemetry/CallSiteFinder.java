package dev.braid.opentelemetry;

import dev.braid.Observer;
import io.opentelemetry.api.trace.SpanBuilder;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.security.CodeSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the call site that started a run: the innermost frame on the stack that belongs neither to Braid nor to the JDK. */
final class CallSiteFinder {

    private static final StackWalker WALKER = StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE));
    private static final Optional<CodeSource> CORE = source(Observer.class);
    private static final Optional<CodeSource> THIS_MODULE = source(CallSiteFinder.class);

    /** The prefix of Braid's package names. It is computed at runtime, because shading may have relocated the packages. */
    private static final String PACKAGES = Observer.class.getPackageName() + ".";

    /** The package prefix of the {@code braid} command-line tool, whose frames do not count as user code. */
    private static final String COMMAND_PACKAGES = "dev.braid.cli.";

    private CallSiteFinder() {}

    /** Adds the call site's attributes to {@code span}. Does nothing if the current thread's stack contains no user code. */
    static void addCallSiteTo(SpanBuilder span) {
        WALKER.walk(frames -> frames.filter(CallSiteFinder::isUserCode).findFirst()).ifPresent(frame -> {
            span.setAttribute(SpanNames.CODE_FUNCTION, frame.getClassName() + "." + frame.getMethodName());
            if (frame.getFileName() != null) {
                span.setAttribute(SpanNames.CODE_FILE, frame.getFileName());
            }
            if (frame.getLineNumber() > 0) {
                span.setAttribute(SpanNames.CODE_LINE, (long) frame.getLineNumber());
            }
        });
    }

    private static boolean isUserCode(StackFrame frame) {
        if (frame.getClassName().startsWith(COMMAND_PACKAGES)) {
            return false;
        }
        Optional<CodeSource> source = source(frame.getDeclaringClass());
        // Braid and the application may share one jar, so the package name is checked too.
        boolean isFromBraidsJar = source.equals(CORE) || source.equals(THIS_MODULE);
        return source.isPresent() && !(isFromBraidsJar && frame.getClassName().startsWith(PACKAGES));
    }

    private static Optional<CodeSource> source(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .filter(source -> Objects.nonNull(source.getLocation())); // generated classes have no location
    }
}
