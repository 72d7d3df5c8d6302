// For the Javadoc only: the jar is an automatic module.

/** Micrometer metrics, observations and context propagation for runs and tasks. */
module dev.braid.micrometer {
    requires transitive dev.braid;
    requires transitive micrometer.core;
    requires context.propagation;
    requires static org.jspecify;

    exports dev.braid.micrometer;
    exports dev.braid.micrometer.internal to
            dev.braid.spring;
}
