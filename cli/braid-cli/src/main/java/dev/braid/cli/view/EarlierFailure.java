package dev.braid.cli.view;

import dev.braid.Outcome;
import dev.braid.view.internal.model.FailureDetails;

/** Describes a job that a resumed run did not repeat, although it had failed. The job log has neither its output nor its attempts. */
final class EarlierFailure extends Exception implements FailureDetails {

    private static final long serialVersionUID = 1;

    private final String ending;
    private final String command;

    private EarlierFailure(String ending, String command) {
        super("", null, false, false);
        this.ending = ending;
        this.command = command;
    }

    /**
     * Returns the job's outcome.
     *
     * @param ending how the job failed, such as {@code exit status 1}
     * @param command a command that reruns the job, or an empty string if it is unknown
     */
    static Outcome<?> of(String ending, String command) {
        return new Outcome.Failure<>(new EarlierFailure(ending, command), 1);
    }

    @Override
    public String kind() {
        return ending + " in an earlier run";
    }

    @Override
    public String detail() {
        return "";
    }

    @Override
    public String command() {
        return command;
    }

    @Override
    public boolean isEarlier() {
        return true;
    }
}
