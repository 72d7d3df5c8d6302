package dev.braid.cli.option;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Options of {@code xargs} and GNU parallel that Braid does not have, with the closest alternative to each. */
final class UnsupportedOptions {

    private static final Map<String, String> ALTERNATIVES = new HashMap<>();

    static {
        put("Braid runs one process for each line; to pass several lines to one process, say xargs -P",
                "X", "m", "xargs", "s", "max-chars");
        put("say -I {}, or leave it out: {} stands for the line anyway", "i");
        put("say -n 1, or leave it out: there is one process for each line anyway", "l");
        put("say --line-buffer", "latest-line", "ll");
        put("say -t, which prints each command on standard error", "v");
        put("use --tag, or --tagstring with a color such as '\\033[3{%}m{}\\033[0m'", "ctag", "ctagstring", "ctag-string");
        put("say --dry-run to see the commands first", "p", "interactive");
        put("say --resume-failed with the same command and lines", "retry-failed");
        put("say --results DIR, which keeps each output in a file", "files", "output-as-files");
        put("say --pipe, or --pipe-part -a FILE, with a command that reads its standard input", "cat", "fifo", "tee", "round-robin", "roundrobin");
        put("a text for --recend or --recstart stands for itself, and stays in the blocks", "regexp", "regex", "remove-rec-sep", "removerecsep", "rrs");
        put("say braid run -a hosts ssh {} COMMAND", "S", "sshlogin", "sshloginfile", "slf", "onall", "nonall", "transfer", "transferfile", "return",
                "trc", "basefile");
        put("leave it out: commands inherit all environment variables", "record-env");
        put("say nice braid run …", "nice");
        put("say --memfree SIZE or --load N, which start no process while the machine has no room for it", "memsuspend", "noswap", "limit");
        put("commands have no terminal; run one that needs a terminal without braid", "o", "open-tty", "tty", "tmux");
        put("the number of the slot is in the variable BRAID_SLOT, and replaces {%}", "process-slot-var");
        put("say shuf FILE | braid run …", "shuf");
        put("say sed '/^END$/,$d' FILE | braid run …, which leaves out the line END and all after it", "E", "e", "eof");
        put("leave it out: a line that is too long for a command fails anyway", "x", "exit");
        put("say flock FILE COMMAND, which waits until no other command holds the lock", "semaphore", "sem", "fg", "bg", "wait", "id", "semaphorename", "semaphoretimeout", "st");
        put("there are {.} {/} {//} {/.} {1} {1.}; to change the line in another way, use a script, as in 'f={}; echo \"${f%.gz}\"'",
                "rpl", "plus", "parens", "er", "extensionreplace", "bnr", "basenamereplace", "dnr", "dirnamereplace", "bner", "basenameextensionreplace");
        put("the number of the line is {#}, and that of the slot {%}", "seqreplace", "slotreplace");
        put("say braid --version", "version", "minversion", "V");
        put("say --grace, which is how long processes may take to end after TERM", "termseq", "term-seq");
        put("say -a FILE, or give the lines on standard input", "arg-sep", "arg-file-sep");
        put("give the options on the command line, or by an alias of the shell", "profile");
        put("say nproc", "number-of-cpus", "number-of-cores", "number-of-threads", "number-of-sockets");
        put("say -j N", "use-cpus-instead-of-cores", "use-cores-instead-of-threads", "use-sockets-instead-of-threads");
        put("say getconf ARG_MAX", "max-line-length-allowed");
        put("say --dry-run, which quotes the commands for a shell", "shellquote");
        put("say --jsonl", "sqlmaster", "sqlworker", "sqlandworker", "sql");
        put("say braid run -a FILE", "shebang", "hashbang", "shebang-wrap");
        put("say sed 's/^ *//; s/ *$//' FILE | braid run …", "trim");
    }

    private UnsupportedOptions() {}

    private static void put(String alternative, String... names) {
        for (String name : names) {
            ALTERNATIVES.put(name, alternative);
        }
    }

    /** Returns advice on what to use instead of an option, by its name without dashes. */
    static Optional<String> alternative(String name) {
        return Optional.ofNullable(ALTERNATIVES.get(name));
    }
}
