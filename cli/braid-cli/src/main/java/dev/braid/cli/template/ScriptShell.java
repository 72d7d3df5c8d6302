package dev.braid.cli.template;

import dev.braid.cli.text.BashSyntax;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The shell that runs a quoted command, or lines that are commands themselves. */
public sealed interface ScriptShell {

    /** Returns the beginning of the command; the script comes after it. */
    List<Bytes> command();

    /** Returns why the shell cannot run a script; empty if it can. */
    String problem(Bytes script);

    /** The shell of the system, which is another program on each: dash, bash or busybox. */
    record Standard() implements ScriptShell {

        private static final Path FILE = Path.of("/bin/sh");

        @Override
        public List<Bytes> command() {
            return List.of(Bytes.of("sh"), Bytes.of("-c"), Bytes.of("--"));
        }

        @Override
        public String problem(Bytes script) {
            return BashSyntax.findIn(script.latin1())
                    .filter(_ -> !isBash())
                    .map(syntax -> "sh does not support " + syntax + ", which is bash syntax; "
                            + "use braid run --shell bash, or set PARALLEL_SHELL=bash")
                    .orElse("");
        }

        private static boolean isBash() {
            try {
                return FILE.toRealPath().endsWith("bash");
            } catch (IOException e) {
                return false;
            }
        }
    }

    /** A shell that the user has chosen. */
    record Chosen(Bytes program) implements ScriptShell {

        /** Shells after whose {@code -c} the options may end with {@code --}. Others would take that for the script. */
        private static final Set<String> WITH_DASHES = Set.of("sh", "bash", "dash", "ash", "ksh", "mksh", "yash", "zsh");

        private static final Set<String> NOT_POSIX = Set.of("csh", "elvish", "es", "fish", "nu", "pwsh", "rc", "tcsh", "xonsh");

        @Override
        public List<Bytes> command() {
            List<Bytes> usual = List.of(program, Bytes.of("-c"), Bytes.of("--"));
            return WITH_DASHES.contains(name()) ? usual : usual.subList(0, 2);
        }

        @Override
        public String problem(Bytes script) {
            return "";
        }

        boolean isBash() {
            return name().equals("bash");
        }

        /** Returns whether Braid parses a script as this shell does, which writing values into it requires. */
        boolean hasKnownGrammar() {
            return isBash() || name().equals("sh") || name().equals("dash");
        }

        boolean hasPosixSyntax() {
            return !NOT_POSIX.contains(name());
        }

        private String name() {
            return program.latin1().substring(program.latin1().lastIndexOf('/') + 1);
        }
    }
}
