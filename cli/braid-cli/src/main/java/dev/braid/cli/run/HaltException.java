package dev.braid.cli.run;

/** The cause with which {@link HaltLimit} cancels the running tasks. No task throws it. */
final class HaltException extends Exception {

    private static final long serialVersionUID = 1;

    HaltException() {
        super("the --halt condition was met");
    }
}
