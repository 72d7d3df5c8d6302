package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/** A task that may carry out one of the {@linkplain dev.braid.Parts parts} of a call. */
public interface PartTask {

    /** Returns the part, or null if this task is an ordinary fork. */
    @Nullable Object part();

    /** Returns the part that {@code task} carries out, or null if there is none. */
    static @Nullable Object partOf(@Nullable Object task) {
        return task instanceof PartTask candidate ? candidate.part() : null;
    }
}
