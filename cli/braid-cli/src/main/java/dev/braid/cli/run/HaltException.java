package dev.braid.cli.run;

/** The cancellation cause that {@link HaltLimit} uses to stop the running jobs. It is never thrown by a task. */
final class HaltException extends Exception {

    private static final long serialVersionUID = 1;

    HaltException() {
        super("the --halt condition was met");
    }
}
