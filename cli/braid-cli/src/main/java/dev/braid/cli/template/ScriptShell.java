package dev.braid.cli.template;

import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.BashLine;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The shell that runs a quoted command or, if no command is given, the input lines themselves. */
public sealed interface ScriptShell {

    /** Returns the shell that must exist for the run to start. */
    Bytes program();

    /** Returns the command that runs a script. */
    List<Bytes> call(Bytes script);

    /**
     * The system's {@code sh}, or bash for the lines that need it.
     *
     * @param functions the names of the exported functions
     */
    record Standard(Set<String> functions) implements ScriptShell {
        private static final Chosen SH = new Chosen(Bytes.of("sh"));
        private static final Chosen BASH = new Chosen(Bytes.of("bash"));

        @Override
        public Bytes program() {
            return SH.program();
        }

        @Override
        public List<Bytes> call(Bytes script) {
            return BashLine.scriptFor(script.latin1(), functions).map(Bytes::new).map(BASH::call).orElseGet(() -> SH.call(script));
        }
    }

    /** A shell that the user has chosen. */
    record Chosen(Bytes program) implements ScriptShell {

        @Override
        public List<Bytes> call(Bytes script) {
            return Stream.concat(command().stream(), Stream.of(script)).toList();
        }

        /** Returns the words that precede the script. Omits {@code --} for unknown shells, which might mistake it for the script. */
        List<Bytes> command() {
            List<Bytes> usual = List.of(program, Bytes.of("-c"), Bytes.of("--"));
            return has(Trait.SHELL) ? usual : usual.subList(0, 2);
        }

        boolean isBash() {
            return ("/" + program.latin1()).endsWith("/bash");
        }

        /** Returns whether Braid knows this shell's grammar well enough to insert literal values into a script. */
        boolean hasKnownGrammar() {
            return has(Trait.KNOWN_GRAMMAR);
        }

        boolean hasPosixSyntax() {
            return !has(Trait.NON_POSIX_SHELL);
        }

        private boolean has(Trait trait) {
            return ProgramTable.lookUp(program.latin1()).has(trait);
        }
    }
}
