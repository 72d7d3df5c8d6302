package dev.braid.cli.process;

import dev.braid.cli.text.Bytes;
import java.util.HashMap;
import java.util.Map;

/**
 * A program to execute.
 *
 * @param file the executable file
 * @param spec the arguments, environment, working directory and input to run it with
 */
record Program(Bytes file, ProcessSpec spec) {

    /** Returns a copy with an additional environment variable. */
    Program with(String variable, String value) {
        Map<String, String> all = new HashMap<>(spec.variables());
        all.put(variable, value);
        return new Program(file, new ProcessSpec(spec.command(), spec.fallback(), all, spec.folder(), spec.input()));
    }
}
