package dev.braid.internal.stream;

import dev.braid.internal.crew.ElementSource;

/** Limits how many tasks a run takes from its source at a time, besides its policy. */
@FunctionalInterface
public interface SourceLimit {

    /** Limits nothing. */
    SourceLimit NONE = tasks -> tasks;

    /** Returns a source of the same tasks that may give fewer at a time. Called once for a run, before it begins. */
    ElementSource limit(ElementSource tasks);
}
