package dev.braid.cli.cluster;

import dev.braid.cli.text.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Asks a member to run a process.
 *
 * @param variables changes to the environment of the member; an empty value removes the variable
 * @param grace how long processes may take to end before they are killed
 */
record ProcessRequest(List<Bytes> command, Map<String, String> variables, Duration grace) {}
