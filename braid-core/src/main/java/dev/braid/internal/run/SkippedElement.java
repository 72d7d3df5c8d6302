package dev.braid.internal.run;

/** An element that has failed upstream of a parallel stage. It passes through the stage in order, but does not count as a task. */
public interface SkippedElement {}
