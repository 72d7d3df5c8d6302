package dev.braid.internal.context;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A suppressed exception that only carries information about the exception that it is attached to. */
public class ExceptionNote extends Throwable {

    private static final long serialVersionUID = 1;

    public ExceptionNote(@Nullable String text) {
        super(text, null, false, true);
    }

    /** Records nothing, because the exception that has this note shows where the failure happened. */
    @Override
    public final synchronized Throwable fillInStackTrace() {
        return this;
    }

    @Serial
    protected final Object writeReplace() {
        return Portable.replace(this);
    }
}
