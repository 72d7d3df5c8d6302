package dev.braid.internal.plan;

import java.util.OptionalInt;

/**
 * The options that bound how many tasks a run executes and buffers at once.
 *
 * @param limit the concurrency limit
 * @param window the window that the user chose, or {@link #DEFAULT_WINDOW}
 * @param unlimitedWindow the default window size if there is no concurrency limit
 */
public record LimitOptions(int limit, int window, int unlimitedWindow) {

    /** A sentinel: the window size is derived from the concurrency limit. */
    public static final int DEFAULT_WINDOW = 0;

    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final int UNLIMITED_WINDOW = 256;

    static final LimitOptions NONE = new LimitOptions(UNLIMITED, DEFAULT_WINDOW, UNLIMITED_WINDOW);

    public OptionalInt limitIfAny() {
        return isLimited() ? OptionalInt.of(limit) : OptionalInt.empty();
    }

    public boolean isLimited() {
        return limit != UNLIMITED;
    }

    /** Returns these options with the given window size, unless a window size is already set. */
    public LimitOptions orWindow(int size) {
        return window == DEFAULT_WINDOW ? withWindow(size) : this;
    }

    /** Returns the effective window size: the user's choice, or the default. */
    public long windowSize() {
        if (window != DEFAULT_WINDOW) {
            return window;
        }
        return isLimited() ? 2L * limit : unlimitedWindow;
    }

    public LimitOptions withUnlimitedWindow(int unlimitedWindow) {
        return new LimitOptions(limit, window, unlimitedWindow);
    }

    LimitOptions withLimit(int limit) {
        return new LimitOptions(limit, window, unlimitedWindow);
    }

    LimitOptions withWindow(int window) {
        return new LimitOptions(limit, window, unlimitedWindow);
    }
}
