package dev.braid.cli.option;

import static dev.braid.cli.option.OptionSpec.flag;
import static dev.braid.cli.option.OptionSpec.option;
import static dev.braid.cli.option.ValueSpec.file;
import static dev.braid.cli.option.ValueSpec.text;

import java.util.List;

/** The options of all subcommands except {@code run}. {@link Subcommand} defines which subcommand accepts which options. */
public final class SubcommandOptions {

    public static final OptionSpec COMPARE = flag("--compare", "show what changed between two runs")
            .withDetails("lists the jobs that now fail, are slower or are missing, with their old and new durations");

    public static final OptionSpec JOIN = option("--join", text("HOST:PORT,…", "10.0.0.5:5701"), "join the cluster of these members")
            .withDetails("members can start in any order");
    public static final OptionSpec SLOTS = option("--slots", text("N", "8"), "run at most N jobs at a time")
            .withDetails("the default is the number of CPUs");
    public static final OptionSpec BIND = option("--bind", text("ADDRESS[:PORT]", "10.0.0.6"), "listen on this local address")
            .withDetails("the default is 127.0.0.1 and the first free port from 5701");
    public static final OptionSpec CLASS_PATH =
            option("--classpath", new ValueSpec(ValueSpec.Kind.FILE, "PATH", "tasks.jar", List.of()), "load library tasks from PATH")
                    .withDetails("PATH is a colon-separated list of JARs and directories");
    public static final OptionSpec TAGS = option("--tags", text("TAG,…", "eu,ssd"), "tag this member")
            .withDetails("braid run --member-tag and library tasks select members by tag");
    public static final OptionSpec RESOURCES =
            option("--resources", text("NAME=N,…", "gpu=2"), "declare the resources that library tasks share on this member")
                    .withDetails("with gpu=2, tasks hold at most two GPUs at a time");

    static final OptionSpec SECRET_FILE = option(SecretOptions.FILE, file(SecretOptions.EXAMPLE), "read the cluster secret from FILE")
            .withDetails("braid secret --help describes the default file");
    static final OptionSpec NEW_SECRET_FILE =
            option(SecretOptions.FILE, file(SecretOptions.EXAMPLE), "create FILE instead of the default file");
    static final OptionSpec NO_SECRET = flag(SecretOptions.NONE, "use no cluster secret; a member then runs anyone's commands");
    static final OptionSpec HELP = flag("-h --help", "show this help");

    private SubcommandOptions() {}
}
