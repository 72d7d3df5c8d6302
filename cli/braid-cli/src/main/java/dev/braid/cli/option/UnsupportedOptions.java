package dev.braid.cli.option;

import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Options of {@code xargs} and GNU parallel that Braid does not have, with the closest alternative to each. */
final class UnsupportedOptions {

    private static final Map<String, String> ALTERNATIVES = new HashMap<>();

    /** The value of these options is optional in {@code xargs}, so the next argument may be the command. */
    private static final Set<String> VALUE_MUST_BE_ATTACHED = Set.of("i", "e", "eof");

    static {
        put("use -m to pass as many inputs as fit, or -n N to pass at most N", "xargs", "s", "max-chars");
        put("use -I {}, or omit it: {} is the default placeholder", "i");
        put("use -L 1, or -L N for N lines per job", "l");
        put("use --line-buffer", "latest-line", "ll");
        put("use -t, which prints each command to standard error", "v");
        put("use --tag, or --tagstring with a color such as '\\033[3{%}m{}\\033[0m'", "ctag", "ctagstring", "ctag-string");
        put("use --dry-run to preview the commands", "p", "interactive");
        put("use --resume-failed with the same command and input", "retry-failed");
        put("use --results DIR, which saves each job's output to files", "files", "output-as-files");
        put("use --pipe, or --pipe-part -a FILE, with a command that reads standard input",
                "cat", "fifo", "tee", "round-robin", "roundrobin");
        put("--recend and --recstart match literal text, which is kept in the blocks",
                "regexp", "regex", "remove-rec-sep", "removerecsep", "rrs");
        put("use braid run -a hosts ssh {} COMMAND",
                "S", "sshlogin", "sshloginfile", "slf", "onall", "nonall", "transfer", "transferfile", "return", "trc", "basefile");
        put("omit it: jobs inherit all environment variables", "record-env");
        put("use nice braid run …", "nice");
        put("use --memfree SIZE or --load N to delay jobs while the machine is busy", "memsuspend", "noswap", "limit");
        put("jobs have no terminal, so run interactive commands without braid", "o", "open-tty", "tty", "tmux");
        put("use $BRAID_SLOT or {%} for the slot number", "process-slot-var");
        put("use shuf FILE | braid run …", "shuf");
        put("use sed '/^END$/,$d' FILE | braid run … to stop reading at the line END", "E", "e", "eof");
        put("omit it: a job with up to 16 inputs fails if its command line is too long, and larger ones are divided", "x", "exit");
        put("use flock FILE COMMAND, which waits until no other command holds the lock",
                "semaphore", "sem", "fg", "bg", "wait", "id", "semaphorename", "semaphoretimeout", "st");
        put("use {.} {/} {//} {/.} {1} {1.}, or transform the line in a script, as in 'f={}; echo \"${f%.gz}\"'",
                "rpl", "plus", "parens", "er", "extensionreplace", "bnr", "basenamereplace", "dnr", "dirnamereplace",
                "bner", "basenameextensionreplace");
        put("use {#} for the job number and {%} for the slot number", "seqreplace", "slotreplace");
        put("use braid --version", "version", "minversion", "V");
        put("use --grace to set the time between SIGTERM and SIGKILL", "termseq", "term-seq");
        put("use -a FILE, or pass the lines on standard input", "arg-sep", "arg-file-sep");
        put("pass the options on the command line, or define a shell alias", "profile");
        put("use nproc", "number-of-cpus", "number-of-cores", "number-of-threads", "number-of-sockets");
        put("use -j N", "use-cpus-instead-of-cores", "use-cores-instead-of-threads", "use-sockets-instead-of-threads");
        put("use getconf ARG_MAX", "max-line-length-allowed");
        put("use --dry-run, which quotes the commands for a shell", "shellquote");
        put("use --jsonl", "sqlmaster", "sqlworker", "sqlandworker", "sql");
        put("use braid run -a FILE", "shebang", "hashbang", "shebang-wrap");
        put("use sed 's/^ *//; s/ *$//' FILE | braid run …", "trim");
    }

    private UnsupportedOptions() {}

    private static void put(String alternative, String... names) {
        for (String name : names) {
            ALTERNATIVES.put(name, alternative);
        }
    }

    /** Returns advice on what to use instead of an unsupported option. {@code name} excludes the leading dashes. */
    static Optional<String> alternative(String name) {
        return Optional.ofNullable(ALTERNATIVES.get(name));
    }

    /**
     * Like {@link #alternative(String)}, but the advice includes the user's value if the alternative needs it.
     *
     * @param attached the value in the option's own argument, with one character per byte; may be empty
     * @param next the following argument, in the same encoding; may be empty
     */
    static Optional<String> alternative(String name, String attached, String next) {
        String value = attached.isEmpty() && !VALUE_MUST_BE_ATTACHED.contains(name) ? next : attached;
        return Optional.ofNullable(value.isEmpty() ? null : withValue(name, value)).or(() -> alternative(name));
    }

    private static @Nullable String withValue(String name, String value) {
        return switch (name) {
            case "i" -> value.equals("{}") ? null : "use -I " + quote(value);
            case "l" -> value.matches("\\d+") ? "use -L " + value : null;
            case "E", "e", "eof" -> "use sed " + quote("/^" + value.replaceAll("[\\\\/.*\\[^$]", "\\\\$0") + "$/,$d")
                    + " FILE | braid run … to stop reading at the line " + quote(value);
            case "S", "sshlogin" -> value.matches("\\w[\\w.@,-]*") ? "use braid run ssh {} COMMAND ::: " + value.replace(',', ' ') : null;
            case "sshloginfile", "slf" -> value.matches("\\.+") ? null : "use braid run -a " + quote(value) + " ssh {} COMMAND";
            case "nice" -> value.matches("-?\\d+") ? "use nice -n " + value + " braid run …" : null;
            case "memsuspend" -> "use --memfree " + quote(value) + " to delay jobs while memory is low";
            case "process-slot-var" -> "use env " + quote(value) + "={%} COMMAND {}, or $BRAID_SLOT; slot numbers start at 1";
            case "ctagstring", "ctag-string" -> "use --tagstring " + quote(value) + ", and add a color as in '\\033[3{%}m{}\\033[0m'";
            case "trim" -> switch (value) {
                case "l" -> "use sed 's/^ *//' FILE | braid run …";
                case "r" -> "use sed 's/ *$//' FILE | braid run …";
                case "n" -> "omit it: lines are not trimmed";
                default -> null;
            };
            default -> null;
        };
    }

    private static String quote(String latin1) {
        return ShellQuoter.quote(new Bytes(latin1));
    }
}
