package dev.braid.view.internal.model;

/** Simulates the failure of an external process. */
public final class FakeProcessFailure extends Exception implements FailureDetails {

    private static final long serialVersionUID = 1;

    private final String detail;
    private final String command;

    /** @param output the process output, whose first line becomes the exception message */
    public FakeProcessFailure(String output, String command) {
        super(output.lines().findFirst().orElse(""));
        this.detail = output;
        this.command = command;
    }

    @Override
    public String kind() {
        return "exit status 3";
    }

    @Override
    public String detail() {
        return detail;
    }

    @Override
    public String command() {
        return command;
    }
}
