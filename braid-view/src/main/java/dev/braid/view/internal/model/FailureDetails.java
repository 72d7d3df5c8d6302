package dev.braid.view.internal.model;

/** Implemented by exceptions that describe the end of something other than Java code, such as a process. */
public interface FailureDetails {

    /** Returns the kind of failure, in place of the exception's class: {@code exit status 3}. */
    String kind();

    /** Returns what helps to understand it, in place of the stack: an output. */
    String detail();

    /** Returns the command that runs the task again; empty if there is none. */
    default String command() {
        return "";
    }
}
