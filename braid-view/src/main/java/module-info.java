/** HTML reports, a live dashboard, terminal progress and trace files for runs. */
@SuppressWarnings("module") // dev.braid.cli is built later
module dev.braid.view {
    requires com.fasterxml.jackson.core;
    requires transitive dev.braid;
    requires jdk.httpserver;
    requires static org.jspecify;

    exports dev.braid.view;
    exports dev.braid.view.internal.file to
            dev.braid.cli;
    exports dev.braid.view.internal.live to
            dev.braid.cli;
    exports dev.braid.view.internal.log to
            dev.braid.cli;
    exports dev.braid.view.internal.model to
            dev.braid.cli;
    exports dev.braid.view.internal.terminal to
            dev.braid.cli;
}
