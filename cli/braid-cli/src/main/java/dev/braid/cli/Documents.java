package dev.braid.cli;

import dev.braid.cli.help.BashCompletion;
import dev.braid.cli.help.ManualPage;
import dev.braid.cli.help.ZshCompletion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Generates the man page and the shell completions for the distribution packages. */
public final class Documents {

    private Documents() {}

    /** Writes the files in the layout of {@code /usr/share}. The arguments are the target directory, the version and its date. */
    public static void main(String[] args) throws IOException {
        Path share = Path.of(args[0]);
        write(share.resolve("man/man1/braid.1"), ManualPage.text(args[1], args[2]));
        write(share.resolve("bash-completion/completions/braid"), BashCompletion.text());
        write(share.resolve("zsh/site-functions/_braid"), ZshCompletion.text());
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
