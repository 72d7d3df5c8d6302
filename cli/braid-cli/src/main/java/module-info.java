/** The command {@code braid}. */
module dev.braid.cli {
    requires com.fasterxml.jackson.core;
    requires dev.braid;
    requires dev.braid.view;
    requires java.logging; // for the tracing classes, which are loaded from outside this module
    requires java.management; // for the classes of clusters, likewise
    requires java.net.http; // for the tracing classes
    requires java.sql; // for the classes of clusters
    requires jdk.unsupported; // signals
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;

    exports dev.braid.cli.cluster;
    exports dev.braid.cli.trace;

    uses dev.braid.cli.cluster.ClusterProvider;
    uses dev.braid.cli.trace.TraceProvider;
}
