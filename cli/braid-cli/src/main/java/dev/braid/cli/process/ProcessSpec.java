package dev.braid.cli.process;

import dev.braid.cli.input.StandardInput;
import dev.braid.cli.text.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What to run as a process.
 *
 * @param command the program, looked up like in a shell, and its arguments
 * @param fallback the command to run instead if there is no such program; empty for none
 * @param variables changes to the environment; an empty value removes the variable
 * @param folder the working directory; empty for that of this process
 */
public record ProcessSpec(
        List<Bytes> command, List<Bytes> fallback, Map<String, String> variables, Optional<Bytes> folder, StandardInput input) {

    public ProcessSpec(List<Bytes> command, Map<String, String> variables) {
        this(command, List.of(), variables, Optional.empty(), StandardInput.EMPTY);
    }

    /** Returns the spec with further changes to the environment. */
    public ProcessSpec withVariables(Map<String, String> further) {
        if (further.isEmpty()) {
            return this;
        }
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(further);
        return new ProcessSpec(command, fallback, all, folder, input);
    }

    /** Returns the spec with the command that applies on this machine. */
    ProcessSpec resolve(ProgramFinder programs) {
        return fallback.isEmpty() || programs.has(command.getFirst(), folder)
                ? this
                : new ProcessSpec(fallback, List.of(), variables, folder, input);
    }
}
