package dev.braid.cli.process;

import dev.braid.cli.input.StandardInput;
import dev.braid.cli.text.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a process to start.
 *
 * @param command the program and its arguments; the program is looked up as in a shell
 * @param fallback the command to run instead if the program is not found; empty if there is no fallback
 * @param variables changes to the environment; an empty value removes the variable
 * @param folder the working directory, or empty to inherit it from this process
 */
public record ProcessSpec(
        List<Bytes> command, List<Bytes> fallback, Map<String, String> variables, Optional<Bytes> folder, StandardInput input) {

    public ProcessSpec(List<Bytes> command, Map<String, String> variables) {
        this(command, List.of(), variables, Optional.empty(), StandardInput.EMPTY);
    }

    /** Returns a copy with additional changes to the environment. */
    public ProcessSpec withVariables(Map<String, String> further) {
        if (further.isEmpty()) {
            return this;
        }
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(further);
        return new ProcessSpec(command, fallback, all, folder, input);
    }

    /** Returns a spec for the fallback command if the program is missing on this machine, or this spec otherwise. */
    ProcessSpec resolve(ProgramFinder programs) {
        return fallback.isEmpty() || programs.has(command.getFirst(), folder)
                ? this
                : new ProcessSpec(fallback, List.of(), variables, folder, input);
    }
}
