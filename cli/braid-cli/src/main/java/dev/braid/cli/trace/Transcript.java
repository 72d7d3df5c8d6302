package dev.braid.cli.trace;

/**
 * What a process that has failed or was cancelled was, and what it printed. Views show it to the user; it is not sent anywhere.
 *
 * @param command runs it again in a shell; empty if it could not be made
 * @param errors standard error, or its beginning and its end
 * @param output standard output likewise
 */
public record Transcript(String command, String errors, String output) {

    public static final Transcript NONE = new Transcript("", "", "");
}
