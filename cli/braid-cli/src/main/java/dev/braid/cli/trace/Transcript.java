package dev.braid.cli.trace;

/**
 * The command and output of a failed or cancelled job, as shown in reports and on the dashboard. Exported traces do not use this
 * record. On request, they take the command and the last lines of output from {@link EndedProcess}.
 *
 * @param command a shell command that reruns the job; empty if the command could not be built
 * @param errors the job's standard error, with the middle omitted if it is long
 * @param output the job's standard output, shortened in the same way
 */
public record Transcript(String command, String errors, String output) {

    public static final Transcript NONE = new Transcript("", "", "");
}
