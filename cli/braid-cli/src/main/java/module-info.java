/** The {@code braid} command. */
module dev.braid.cli {
    requires com.fasterxml.jackson.core;
    requires de.siegmar.fastcsv;
    requires dev.braid;
    requires dev.braid.view;
    requires java.logging; // for the tracing classes, which are loaded from outside this module
    requires java.management; // for the cluster classes, which are also loaded from outside this module
    requires java.net.http; // for the tracing classes
    requires java.sql; // for the cluster classes
    requires jdk.unsupported; // for sun.misc.Signal
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;

    exports dev.braid.cli.cluster;
    exports dev.braid.cli.trace;

    uses dev.braid.cli.cluster.ClusterProvider;
    uses dev.braid.cli.trace.TraceProvider;
}
