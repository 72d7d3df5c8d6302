package dev.braid.cli.cluster;

import dev.braid.cli.input.StandardInput;
import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.text.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks a member to run a process.
 *
 * @param variables changes to the member's environment; an empty value removes the variable
 * @param grace the time between {@code SIGTERM} and {@code SIGKILL}
 * @param timeout how long the process may run once it has a slot
 * @param slotWait how long the process waits for a slot before its caller looks for another member
 * @param fallback the command to run instead if the member lacks the program; empty if there is no fallback
 * @param reservation the ID of the slot reservation to use, or to create if the command is empty
 */
record ProcessRequest(
        List<Bytes> command, Map<String, String> variables, Duration grace,
        Optional<Duration> timeout, Duration slotWait, List<Bytes> fallback, long reservation) {

    static final Duration MAX_SLOT_WAIT = Duration.ofMillis(500);
    static final long NO_RESERVATION = 0;

    /** Runs nothing, and succeeds on any member that accepts the caller. */
    static final ProcessRequest ACCESS_CHECK = toReserve(NO_RESERVATION, Duration.ZERO);

    static ProcessRequest toReserve(long reservation, Duration slotWait) {
        return new ProcessRequest(List.of(), Map.of(), Duration.ZERO, Optional.empty(), slotWait, List.of(), reservation);
    }

    boolean reservesSlot() {
        return command.isEmpty() && reservation != NO_RESERVATION;
    }

    ProcessSpec toSpec() {
        return new ProcessSpec(command, fallback, variables, Optional.empty(), StandardInput.EMPTY);
    }
}
