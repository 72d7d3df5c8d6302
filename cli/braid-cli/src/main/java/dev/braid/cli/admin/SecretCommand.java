package dev.braid.cli.admin;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.help.Help;
import dev.braid.cli.option.OptionValues;
import dev.braid.cli.option.SecretOptions;
import dev.braid.cli.option.Subcommand;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Implements {@code braid secret}: creates a cluster secret in a new private file. */
public final class SecretCommand {

    private SecretCommand() {}

    /** Runs the command and returns its exit status. */
    public static int run(List<Bytes> args, Console console) throws UsageException {
        if (OptionValues.isHelp(args)) {
            return console.print(Help.text(Subcommand.SECRET));
        }
        OptionValues options = OptionValues.parse(Subcommand.SECRET, args);
        if (!options.operands().isEmpty()) {
            throw new UsageException("this command takes no operands; to choose the file, use --secret-file FILE");
        }
        Optional<Bytes> named = SecretOptions.of(options).namedFile();
        Bytes file = named.or(() -> SecretOptions.defaultFile(console))
                .orElseThrow(() -> new UsageException("this user has no home directory; set HOME, or use --secret-file FILE"));
        try {
            boolean isCreated = named.isEmpty() ? SecretFile.createDefault(file) : SecretFile.create(file);
            if (!isCreated) {
                return fail(console, file + " already exists and was not changed; to replace a secret, delete its file first");
            }
        } catch (IOException e) {
            String remedy = "check that path, or choose another with --secret-file";
            return fail(console, "cannot create " + file + ": " + e.getMessage() + "; " + remedy);
        }
        return console.print("Created a cluster secret in " + file + ", readable only by you.\n"
                + "Copy it to every machine that runs a member or a caller" + (named.isEmpty() ? "" : ", and pass it with --secret-file")
                + ".\nRunning members must be restarted to use it.\n");
    }

    private static int fail(Console console, String message) {
        console.printError("braid secret: " + message);
        return ExitStatus.FAILED;
    }
}
