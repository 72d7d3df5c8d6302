package dev.braid.cli.option;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code braid run}, including the names from {@code xargs} and GNU parallel. */
public enum RunOption {
    JOBS("-j 8", "j", "jobs", "P", "max-procs"),
    ARG_FILE("-a names.txt", "a", "arg-file"),
    NULL("", "0", "null"),
    DELIMITER("-d ,", "d", "delimiter"),
    COLSEP("--colsep ,", "colsep", "C"),
    CSV("", "csv"),
    HEADER("--header :", "header"),
    SKIP_FIRST_LINE("", "skip-first-line"),
    LINK("", "link", "xapply"),
    PIPE("", "pipe", "spreadstdin"),
    PIPE_PART("", "pipe-part", "pipepart"),
    BLOCK("--block 10M", "block", "block-size"),
    RECORD_END("--recend '\\n'", "recend"),
    RECORD_START("--recstart '>'", "recstart"),
    REPLACE("-I {}", "I", "replace={}"),
    MAX_ARGS("-n 1", "max-args", "max-replace-args", "N"),
    MAX_LINES("-L 4", "L", "max-lines=1"),
    SHELL("--shell bash", "shell"),
    QUOTE("", "q", "quote"),
    FOLDER("--wd build", "wd", "workdir"),
    KEEP_GOING("", "k", "keep-going"),
    HALT("--halt soon", "halt", "halt-on-error"),
    TIMEOUT("--timeout 30s", "timeout"),
    TASK_TIMEOUT("--task-timeout 30s", "task-timeout"),
    GRACE("--grace 10s", "grace"),
    RETRIES("--retries 3", "retries"),
    BACKOFF("--backoff 1s", "backoff"),
    RATE("--rate 10/s", "rate"),
    DELAY("--delay 0.5s", "delay"),
    MEMORY("--memfree 1G", "memfree"),
    LOAD("--load 100%", "load"),
    UNORDERED("", "unordered"),
    LINE_BUFFER("", "line-buffer", "linebuffer", "lb"),
    UNGROUP("", "u", "ungroup"),
    TAG("", "tag"),
    JSONL("", "jsonl"),
    CLUSTER("--cluster 10.0.0.5:5701", "cluster"),
    MEMBER_TAG("--member-tag gpu", "member-tag"),
    SECRET_FILE("--secret-file " + SecretOptions.EXAMPLE, "secret-file"),
    NO_SECRET("", "no-secret"),
    JOBLOG("--joblog runs.log", "joblog", "jl"),
    RESUME("", "resume"),
    RESUME_FAILED("", "resume-failed"),
    RESULTS("--results results", "results", "res"),
    REPORT("--report run.html", "report"),
    TRACE("--trace run.json", "trace"),
    UI("--ui=8080", "ui=0"),
    PROGRESS("--progress plain", "progress"),
    VERBOSE("", "t", "verbose"),
    DRY_RUN("", "n", "dry-run", "dryrun"),
    HELP("", "h", "help"),
    /** Accepted and ignored: Braid always behaves this way. */
    IGNORED("", "r", "no-run-if-empty", "bar", "eta", "group", "keep-order", "silent", "will-cite", "no-notice");

    private final String example;

    @SuppressWarnings("ImmutableEnumChecker") // never modified after construction
    private final Map<String, String> names = new LinkedHashMap<>();

    /**
     * Creates an option.
     *
     * @param example with a value; empty if the option takes none
     * @param names single letters, and long names without dashes. A name with = has an optional value: the text after = is its default, and
     *     another value is accepted only after =
     */
    RunOption(String example, String... names) {
        this.example = example;
        for (String name : names) {
            int equals = name.indexOf('=');
            this.names.put(equals < 0 ? name : name.substring(0, equals), name.substring(equals < 0 ? name.length() : equals + 1));
        }
    }

    public static Optional<RunOption> named(String name) {
        return Arrays.stream(values()).filter(option -> option.names.containsKey(name)).findFirst();
    }

    /** Returns all long names, without dashes. */
    static Stream<String> longNames() {
        return Arrays.stream(values()).flatMap(option -> option.names.keySet().stream()).filter(name -> name.length() > 1);
    }

    boolean takesValue() {
        return !example.isEmpty();
    }

    /** Returns the default value of an option typed with this name and without =; empty if the next argument is its value. */
    String defaultValue(String name) {
        return names.getOrDefault(name, "");
    }

    String example() {
        return example;
    }
}
