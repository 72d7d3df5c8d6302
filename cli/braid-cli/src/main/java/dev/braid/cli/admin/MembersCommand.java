package dev.braid.cli.admin;

import dev.braid.EngineException;
import dev.braid.cli.cluster.Cluster;
import dev.braid.cli.cluster.ClusterLoader;
import dev.braid.cli.cluster.ClusterOptions;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.help.Help;
import dev.braid.cli.option.MemberAddress;
import dev.braid.cli.option.OptionValues;
import dev.braid.cli.option.SecretOptions;
import dev.braid.cli.option.Subcommand;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Implements {@code braid members}: lists the members of a cluster. */
public final class MembersCommand {

    private MembersCommand() {}

    /** Runs the command and returns its exit status. */
    public static int run(List<Bytes> args, Console console) throws UsageException {
        if (OptionValues.isHelp(args)) {
            return console.print(Help.text(Subcommand.MEMBERS));
        }
        OptionValues options = OptionValues.parse(Subcommand.MEMBERS, args);
        List<String> operands = options.operands();
        if (operands.isEmpty()) {
            throw new UsageException("missing member address; pass one, as in braid members 127.0.0.1:5701");
        }
        List<String> addresses = MemberAddress.parseAll("", String.join(",", operands));
        var target = new ClusterOptions(addresses, Optional.empty(), SecretOptions.of(options).read(console));
        try (Cluster cluster = ClusterLoader.provider().connect(target, message -> console.printError("braid members: " + message))) {
            return console.print(cluster.members().stream().map(MembersCommand::describe).collect(Collectors.joining()));
        } catch (EngineException e) {
            console.printError("braid members: " + e.getMessage());
            return ExitStatus.FAILED;
        }
    }

    private static String describe(Cluster.Member member) {
        String state = member.slots() == 0
                ? "cannot run jobs: not started by braid member"
                : member.slots() + (member.slots() == 1 ? " slot" : " slots") + "\tbraid " + member.version();
        return member.address() + "\t" + state + (member.tags().isEmpty() ? "" : "\ttags " + String.join(",", member.tags())) + "\n";
    }
}
