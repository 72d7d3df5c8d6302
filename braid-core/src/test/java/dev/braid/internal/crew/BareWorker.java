package dev.braid.internal.crew;

/** A minimal concrete worker that adds no behavior. */
final class BareWorker extends Worker {}
