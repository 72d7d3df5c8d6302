package dev.braid.cli.text;

import java.util.Set;

/** The builtins and reserved words of bash that have no equivalent program. */
public final class ShellBuiltins {

    private static final Set<String> NAMES = Set.of(
            ".", ":", "[[", "alias", "builtin", "case", "cd", "command", "declare", "eval", "exec", "exit", "export", "for", "function",
            "getopts", "if", "let", "local", "mapfile", "popd", "pushd", "read", "readarray", "readonly", "return", "set", "shift", "shopt",
            "source", "time", "trap", "type", "typeset", "ulimit", "umask", "unset", "until", "wait", "while");

    private ShellBuiltins() {}

    public static boolean contains(String name) {
        return NAMES.contains(name);
    }
}
