package dev.braid.cli.program;

import static dev.braid.cli.program.Role.CODE;
import static dev.braid.cli.program.Role.FILE;
import static dev.braid.cli.program.Role.OUTPUT;
import static dev.braid.cli.program.Role.PROGRAM;
import static dev.braid.cli.program.Role.TEXT;
import static dev.braid.cli.program.Role.UNKNOWN;
import static dev.braid.cli.program.Role.URL;
import static dev.braid.cli.program.Role.VALUE;
import static dev.braid.cli.program.Trait.ARCHIVER;
import static dev.braid.cli.program.Trait.CALLS_SHELL;
import static dev.braid.cli.program.Trait.CODE_FROM_STDIN;
import static dev.braid.cli.program.Trait.CREATES;
import static dev.braid.cli.program.Trait.INTERPRETER;
import static dev.braid.cli.program.Trait.JOB_RUNNER;
import static dev.braid.cli.program.Trait.JOINS_CODE;
import static dev.braid.cli.program.Trait.KNOWN_GRAMMAR;
import static dev.braid.cli.program.Trait.NON_POSIX_SHELL;
import static dev.braid.cli.program.Trait.OPTIONAL_SHELL;
import static dev.braid.cli.program.Trait.OVERWRITES;
import static dev.braid.cli.program.Trait.OWN_GLOBS;
import static dev.braid.cli.program.Trait.OWN_OPERATORS;
import static dev.braid.cli.program.Trait.OWN_PLACEHOLDERS;
import static dev.braid.cli.program.Trait.PREFIX;
import static dev.braid.cli.program.Trait.PRINTS_ARGUMENTS;
import static dev.braid.cli.program.Trait.SEARCHES;
import static dev.braid.cli.program.Trait.SETS_VARIABLES;
import static dev.braid.cli.program.Trait.SHELL;
import static dev.braid.cli.program.Trait.USES_REGEX;
import static dev.braid.cli.program.Trait.WRAPPER;

import java.util.stream.Stream;

/**
 * Describes well-known programs for the command's safety checks. If a program is missing from the table, the only effect is a missed
 * warning or error. If an option is missing, however, its value is mistaken for a file. The row for a program that writes files must
 * therefore list every option whose value can be free text.
 */
public final class ProgramTable {

    private static final String QUOTE_IT = "quote it with \"$(printf %q {})\" in a script";

    private ProgramTable() {}

    /** Looks up a program, ignoring its directory. The table is a switch so that startup builds only the rows that it needs. */
    public static ProgramProfile lookUp(String program) {
        String name = baseName(program);
        return switch (name) {
            // Programs that create, delete or overwrite their operands
            case "rm", "rmdir", "unlink", "tee", "sponge", "dos2unix", "unix2dos", "strip", "optipng", "jpegoptim" -> files(OVERWRITES);
            case "cp", "mv", "install" -> files(OVERWRITES).options(VALUE, "-[Stgmo]|--(suffix|target-directory|group|mode|owner)");
            case "shred", "truncate" -> files(OVERWRITES).options(VALUE, "-[nrs]|--(iterations|random-source|reference|size)");
            case "gzip", "gunzip", "pigz", "unpigz", "bgzip", "bzip2", "bunzip2", "pbzip2", "lbzip2", "xz", "unxz", "pixz", "lzma",
                    "unlzma", "lzip", "plzip", "lzop", "lz4", "unlz4", "zstd", "unzstd", "pzstd", "brotli", "compress", "uncompress" ->
                files(OVERWRITES).options(VALUE, "-[ACDS]|--(alias|comment|suffix)").options(OUTPUT, "-o|--output");
            case "rsync" -> files(OVERWRITES)
                    .options(TEXT, "-[ef]|--(exclude|include|filter|rsh|rsync-path|.*-format)")
                    .options(VALUE, "-[BMT]|--(suffix|.*-(batch|dest|dir|file|from))");
            case "scp" -> files(OVERWRITES).options(VALUE, "-[cDFiJloPSX]");
            case "rename", "prename" -> row(OVERWRITES, USES_REGEX).operands(TEXT, UNKNOWN, FILE).options(TEXT, "-[eE]");
            case "ln" -> files(CREATES).options(VALUE, "-[St]|--(suffix|target-directory)").overwritesWith("-f|--force");
            case "mkdir", "mkfifo", "touch" -> files(CREATES).options(VALUE, "-[drt]|--(date|mode|reference)");
            case "sed", "gsed" -> row(USES_REGEX).operands(TEXT, FILE).options(TEXT, "-e|--expression").options(VALUE, "-[fl]|--file")
                    .scriptFrom("-[ef]|--(expression|file)").overwritesWith("-i|--in-place");
            case "jq", "yq" -> row(USES_REGEX).operands(TEXT, UNKNOWN);
            case "clang-format", "autopep8", "yapf" -> files().options(VALUE, "--?style").overwritesWith("-i|--in-place");
            case "tar", "gtar", "bsdtar" -> files(ARCHIVER).options(VALUE, "-[bCgHNTX]|--directory").options(OUTPUT, "-f|--file")
                    .options(TEXT, "-[IV]|--(exclude|label|transform|xform|use-compress-program|wildcards)")
                    .overwritesWith("--remove-files");
            case "jar" -> row(ARCHIVER).options(VALUE, "-[Cem]").options(OUTPUT, "-f|--file");
            case "zip" -> files(OWN_GLOBS).options(TEXT, "-[inPx]|--(exclude|include|password)").overwritesWith("-m|--move");

            // Wrappers
            case "env" -> wrapper("-[CSu]|--(chdir|split-string|unset)", WRAPPER, PREFIX);
            case "exec", "nice", "nohup" -> wrapper("-[an]|--adjustment", WRAPPER, PREFIX);
            case "sudo" -> wrapper("-[CDgpRrTtUu]|--(chdir|chroot|group|prompt|user)", WRAPPER, PREFIX);
            case "busybox", "chronic", "command", "doas", "fakeroot", "nocache", "setsid", "unbuffer" -> wrapper("-u", WRAPPER);
            case "ionice" -> wrapper("-[cn]|--class(data)?", WRAPPER);
            case "srun" -> wrapper("-[AcCDeGiJnNopqtwx]", WRAPPER);
            case "stdbuf", "time" -> wrapper("-[efio]|--(error|format|input|output)", WRAPPER);
            case "xargs" -> wrapper("-[aEILnPs]|--(arg-file|max-args|max-procs)", WRAPPER, OWN_PLACEHOLDERS).options(TEXT, "-d");
            case "chroot", "chrt", "taskset", "timeout" -> wrapper("-[ks]|--(kill-after|signal)", WRAPPER).operands(VALUE, PROGRAM);
            case "flock" -> wrapper("-[Ew]|--(timeout|wait)", WRAPPER, CALLS_SHELL).options(CODE, "-c|--command").operands(VALUE, PROGRAM)
                    .safeForm(QUOTE_IT);
            case "sshpass" -> wrapper("-[dfPp]", WRAPPER);
            // Git counts as a wrapper, because git rm, git mv and git grep resemble the standalone programs.
            case "git" -> wrapper("-[Cc]|--(git-dir|work-tree)", OWN_GLOBS);
            case "docker", "podman" -> row(WRAPPER);
            case "kubectl", "oc" -> row(WRAPPER).options(TEXT, "-o|--(output|template)");
            case "find" -> row(WRAPPER, USES_REGEX).options(TEXT, "-i?(l?name|path|regex|wholename)|-printf").keywords("-(exec|ok)(dir)?");

            // Programs that run code
            case "bash", "dash", "sh" -> shell(name, SHELL, INTERPRETER, CODE_FROM_STDIN, KNOWN_GRAMMAR);
            case "ash", "ksh", "mksh", "yash", "zsh" -> shell(name, SHELL, INTERPRETER, CODE_FROM_STDIN);
            case "csh", "elvish", "es", "fish", "nu", "pwsh", "rc", "tcsh", "xonsh" ->
                row(NON_POSIX_SHELL, INTERPRETER).options(CODE, "-c");
            case "eval" -> row(JOINS_CODE, CALLS_SHELL, PREFIX).operands(CODE).safeForm(QUOTE_IT);
            case "alias", "compgen" -> row(JOINS_CODE).operands(CODE).safeForm(QUOTE_IT);
            case "trap", "watch" -> row(JOINS_CODE, CALLS_SHELL).operands(CODE).options(VALUE, "-n|--interval").safeForm(QUOTE_IT);
            case "ssh" -> row(JOINS_CODE, CALLS_SHELL, CODE_FROM_STDIN).options(VALUE, "-[BbcDEeFIiJLlmOopQRSWw]").operands(VALUE, CODE)
                    .safeForm(QUOTE_IT);
            case "su" -> row(CALLS_SHELL).options(CODE, "-c|--command").safeForm(QUOTE_IT);
            case "parallel" -> jobRunner(JOB_RUNNER, JOINS_CODE, CALLS_SHELL, OWN_PLACEHOLDERS).operands(CODE);
            case "braid" -> jobRunner(JOB_RUNNER, JOINS_CODE, CALLS_SHELL, OWN_PLACEHOLDERS, OPTIONAL_SHELL).operands(VALUE, CODE);
            case "awk", "gawk", "mawk", "nawk" -> row(INTERPRETER, USES_REGEX).operands(CODE, FILE)
                    .options(TEXT, "-F").options(VALUE, "-[fiv]").scriptFrom("-f").overwritesWith("-i")
                    .keywords("break|continue|exit|getline|next|nextfile|print|return|\\w+--")
                    .safeForm("pass it as data, as in " + name + " -v name={}");
            case "perl", "ruby" -> row(INTERPRETER, USES_REGEX).operands(VALUE, FILE).options(CODE, "-[eE]").options(VALUE, "-[FIMmr]")
                    .scriptFrom("-[eE]").overwritesWith("-i");
            case "python", "python2", "python3" -> row(INTERPRETER, CODE_FROM_STDIN).options(CODE, "-c").options(VALUE, "-[WX]");
            case "node", "Rscript" -> row(INTERPRETER).options(CODE, "-e|--eval").options(VALUE, "-r|--require");

            // Programs with a syntax of their own
            case "grep", "egrep", "fgrep", "zgrep", "zegrep", "zfgrep", "rg", "ag", "ack" -> row(SEARCHES, USES_REGEX).operands(TEXT, FILE)
                    .options(TEXT, "-[eg]|--(regexp|glob|include|exclude|exclude-dir)")
                    .options(VALUE, "-[ABCdfjmt]|--(file|max-count|type|.*context)")
                    .scriptFrom("-[ef]|--(regexp|file)");
            case "fd", "fdfind" -> row(USES_REGEX, OWN_GLOBS, OWN_OPERATORS, OWN_PLACEHOLDERS).operands(TEXT, UNKNOWN);
            case "locate", "pgrep", "pkill" -> row(USES_REGEX, OWN_GLOBS).operands(TEXT, UNKNOWN);
            case "expr", "tr" -> row(OWN_OPERATORS, USES_REGEX, OWN_GLOBS);
            case "test", "[", "adb", "bsub", "clush", "dpkg", "pdsh", "pueue", "qsub", "rsh", "tcpdump", "tmux" -> row(OWN_OPERATORS);
            case "cut", "paste" -> files().options(TEXT, "-d");
            case "join" -> files().options(TEXT, "-t");
            case "sort" -> files().options(TEXT, "-t").options(VALUE, "-[kST]").options(OUTPUT, "-o|--output");
            case "aws", "borg", "rclone", "restic", "s3cmd" -> row().options(TEXT, "--(exclude|filter|include)");
            case "column" -> files().options(TEXT, "-[os]");
            case "curl" -> row().operands(URL).options(VALUE, "-[AdFHouwX]|--(data.*|header|output)");
            case "7z", "convert", "ffmpeg", "magick", "mogrify", "unzip" -> row(OWN_GLOBS);

            // Other programs and builtins
            case "cat", "chmod", "chown", "cmp", "diff", "du", "head", "ls", "md5sum", "sha256sum", "stat", "tail", "wc", "zcat" -> files();
            case "basename", "dirname", "echo", "printf", "realpath" -> row(PRINTS_ARGUMENTS);
            case "declare", "export", "getopts", "local", "mapfile", "read", "readarray", "readonly", "typeset" -> row(SETS_VARIABLES);
            default -> row();
        };
    }

    /** Looks up every word of {@code text}, which may be a script, as a program name. */
    public static Stream<ProgramProfile> mentionedIn(String text) {
        return Stream.of(text.split("[^\\w.-]+", -1)).map(ProgramTable::lookUp);
    }

    static String baseName(String program) {
        return program.substring(program.lastIndexOf('/') + 1);
    }

    private static ProgramProfile row(Trait... traits) {
        return new ProgramProfile(traits);
    }

    private static ProgramProfile files(Trait... traits) {
        return row(traits).operands(FILE);
    }

    private static ProgramProfile wrapper(String valueOptions, Trait... traits) {
        return row(traits).options(VALUE, valueOptions).operands(PROGRAM);
    }

    private static ProgramProfile shell(String name, Trait... traits) {
        return row(traits).options(VALUE, "-[oO]").safeForm("pass it as an argument, as in " + name + " -c '… \"$1\"' _ {}");
    }

    private static ProgramProfile jobRunner(Trait... traits) {
        return row(traits)
                .options(VALUE, "-[aCdIjLnNPS]|--(arg-file|backoff|block|cluster|colsep|delay|env|grace|halt|header|joblog|jobs|load"
                        + "|max-args|memfree|rate|rec(end|start)|report|results|retries|shell|tagstring|.*timeout|tmpdir|trace|wd|workdir)")
                .safeForm("pass it as another input, as in ::: {}, or in an environment variable");
    }
}
