package dev.braid.cli.admin;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.help.Help;
import dev.braid.cli.option.OptionValues;
import dev.braid.cli.option.SecretOptions;
import dev.braid.cli.option.Subcommand;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.Folder;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.ClusterSecret;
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
            if (named.isEmpty()) {
                Folder.createPrivate(parent(parent(file))); // otherwise a lax umask would let others remove the secret
                Folder.createPrivate(parent(file));
            }
            create(file);
        } catch (IOException e) {
            console.printError("braid secret: " + (FdFile.exists(file)
                    ? file + " already exists and was not changed; to replace a secret, delete its file first"
                    : "cannot create " + file + ": " + e.getMessage() + "; check that path, or choose another with --secret-file"));
            return ExitStatus.FAILED;
        }
        return console.print("Created a cluster secret in " + file + ", readable only by you.\n"
                + "Copy it to every machine that runs a member or a caller" + (named.isEmpty() ? "" : ", and pass it with --secret-file")
                + ".\nRunning members must be restarted to use it.\n");
    }

    private static Bytes parent(Bytes path) {
        return new Bytes(path.latin1().substring(0, path.latin1().lastIndexOf('/')));
    }

    private static void create(Bytes file) throws IOException {
        byte[] content = Bytes.of(ClusterSecret.generateText() + "\n").toArray();
        FdFile out = FdFile.create(file); // fails if a file or link already exists; the check is atomic
        try (out) {
            out.write(content);
        } catch (IOException e) {
            FdFile.delete(file); // a partial secret would block the next attempt
            throw e;
        }
    }
}
