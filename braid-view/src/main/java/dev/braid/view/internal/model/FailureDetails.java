package dev.braid.view.internal.model;

/** Implemented by exceptions that describe a failure outside Java code, such as a failed process. */
public interface FailureDetails {

    /** Returns the kind of failure, such as {@code exit status 3}. It is shown instead of the exception's class name. */
    String kind();

    /** Returns the text to show instead of the stack trace, such as the output of the process. */
    String detail();

    /** Returns the command that reruns the task, or an empty string if there is none. */
    default String command() {
        return "";
    }

    /** Returns whether the task failed in an earlier run and did not run again, so that its recorded times mean nothing. */
    default boolean isEarlier() {
        return false;
    }
}
