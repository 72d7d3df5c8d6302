package dev.braid.cli;

import dev.braid.cli.admin.MemberCommand;
import dev.braid.cli.admin.MembersCommand;
import dev.braid.cli.admin.SecretCommand;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.Signals;
import dev.braid.cli.console.SystemSignals;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.console.Version;
import dev.braid.cli.os.CallerEnvironment;
import dev.braid.cli.os.CommandLine;
import dev.braid.cli.os.Environment;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.FdOutput;
import dev.braid.cli.os.MachineStatus;
import dev.braid.cli.os.Terminal;
import dev.braid.cli.replay.ReportCommand;
import dev.braid.cli.run.RunCommand;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;

/** The entry point, which dispatches to a subcommand and exits with its status. */
public final class Main {

    private static final int IN = 0;
    private static final int OUT = 1;
    private static final int ERR = 2;

    private static final String OVERVIEW =
            """
            braid runs jobs in parallel, prints their output in input order, and stops at
            the first failure.

              braid run [options] [--] COMMAND [ARG…]   run COMMAND for each line of input
              braid run --help                          list all options
              braid report run.jsonl                    create an HTML report from the
                                                        output of braid run --jsonl
              braid secret                              create the secret that protects a
                                                        cluster
              braid member [options]                    start a cluster member for
                                                        braid run --cluster
              braid members HOST:PORT                   list the members of a cluster
              braid --version                           print the version, and the commit
                                                        of a build from Git ("changed" if
                                                        there were uncommitted changes)
            """;

    private static final List<String> COMMANDS = List.of("run", "report", "secret", "member", "members");

    private Main() {}

    /** Runs the command and exits. */
    public static void main(String[] args) {
        SystemSignals signals = new SystemSignals();
        try {
            CallerEnvironment.restore();
        } catch (IOException e) {
            console(signals).printError("braid: cannot read the environment from the launcher: " + e.getMessage());
            Runtime.getRuntime().halt(ExitStatus.NOT_STARTED);
        }
        int status = run(CommandLine.arguments(args), console(signals));
        if (status > ExitStatus.SIGNAL_BASE && status != ExitStatus.QUIT) {
            // Re-raise the signal, so that a calling shell aborts its script too. SIGQUIT would dump core.
            signals.die(status - ExitStatus.SIGNAL_BASE);
        }
        Runtime.getRuntime().halt(status);
    }

    /** Returns the console of this process. */
    static Console console(Signals signals) {
        return new Console(
                new FdInput(IN),
                new FdOutput(OUT),
                new FdOutput(ERR),
                new Console.Terminals(Terminal.isTerminal(IN), Terminal.isTerminal(OUT), Terminal.isTerminal(ERR)),
                OptionalInt.of(OUT),
                () -> Terminal.columns(ERR),
                Environment::get,
                signals,
                MachineStatus.ofLinux());
    }

    /** Runs the command and returns its exit status. */
    static int run(List<Bytes> args, Console console) {
        if (args.isEmpty()) {
            console.printError(OVERVIEW.strip());
            return ExitStatus.USAGE;
        }
        String command = args.getFirst().toString();
        try {
            return switch (command) {
                case "run" -> RunCommand.run(args.subList(1, args.size()), console);
                case "report" -> ReportCommand.run(args.subList(1, args.size()), console);
                case "secret" -> SecretCommand.run(args.subList(1, args.size()), console);
                case "member" -> MemberCommand.run(args.subList(1, args.size()), console);
                case "members" -> MembersCommand.run(args.subList(1, args.size()), console);
                case "--help", "-h", "help" -> console.print(OVERVIEW);
                case "--version" -> console.print(version());
                default -> throw new UsageException(command + ": unknown command; use braid run, or see braid --help for all commands");
            };
        } catch (UsageException e) {
            console.printError("braid" + (COMMANDS.contains(command) ? " " + command + ": " : ": ") + e.getMessage());
            return ExitStatus.USAGE;
        } catch (OutOfMemoryError e) {
            console.printError("braid: " + e.getMessage() + "; raise the resource limits (see ulimit -a)");
            return ExitStatus.NOT_STARTED;
        }
    }

    private static String version() {
        String commit = commit();
        return "braid " + Version.number() + " (" + (commit.isEmpty() ? "" : "commit " + commit + ", ") + "JDK " + Runtime.version() + ")\n";
    }

    /** Returns the commit that the command was built from, or an empty string if it is unknown. */
    private static String commit() {
        try (InputStream commit = Main.class.getResourceAsStream("commit")) {
            return commit == null ? "" : new String(commit.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
