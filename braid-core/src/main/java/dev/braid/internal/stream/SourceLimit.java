package dev.braid.internal.stream;

import dev.braid.internal.crew.ElementSource;

/** Limits how many tasks a run takes from its source at a time, in addition to the limits in its policy. */
@FunctionalInterface
public interface SourceLimit {

    /** Imposes no limit. */
    SourceLimit NONE = tasks -> tasks;

    /** Returns a source that supplies the same tasks, but possibly fewer at a time. Called once per run, before the run starts. */
    ElementSource limit(ElementSource tasks);
}
