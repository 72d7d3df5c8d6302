package dev.braid.pipeline.random;

import java.io.IOException;

/** Thrown deliberately by the functions and sources of random pipelines. */
final class InjectedFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    InjectedFailure(String tag) {
        super(tag);
    }

    /** Returns an exception with the message {@code tag}. The tag's hash code determines whether the exception is checked. */
    static Exception of(String tag) {
        return (tag.hashCode() & 1) == 0 ? new InjectedFailure(tag) : new IOException(tag);
    }
}
