package dev.braid.cli.hazelcast;

import dev.braid.fixtures.shell.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of {@code braid member}, at a port of this machine. */
record MemberProcess(String address, Process process, List<String> lines) {

    /** Creates the default secret for the members and shells in {@code folder}, and returns its file. */
    static Path createSecret(Path folder) throws IOException, InterruptedException {
        new Shell(folder).run("braid secret");
        return folder.resolve(".config/braid/cluster-secret");
    }

    /** Starts a member of one slot that joins those at {@code others}. Its processes run in {@code folder}. */
    static MemberProcess start(Path folder, String address, List<String> others, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "env", "--default-signal=HUP,INT,PIPE,TERM", "XDG_CONFIG_HOME=" + folder.resolve(".config"), Shell.launcher().toString(),
                "member", "--slots", "1", "--bind", address, "--join", String.join(",", others)));
        command.addAll(List.of(options));
        try {
            Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
            return new MemberProcess(address, process, new ArrayList<>());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the folder with the classes of these tests, for {@code --classpath}. */
    static String testClasses() throws URISyntaxException {
        return Path.of(MemberProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    /** Waits until the member has printed a text, and returns the line with it. */
    String awaitPrinted(String text) throws IOException {
        for (String line : lines) {
            if (line.contains(text)) {
                return line;
            }
        }
        BufferedReader output = process.inputReader();
        for (String line; (line = output.readLine()) != null; ) {
            lines.add(line);
            if (line.contains(text)) {
                return line;
            }
        }
        throw new AssertionError("the member " + address + " ended without: " + text + "\n" + String.join("\n", lines));
    }

    /** Kills the member, and returns everything that it has printed. */
    String killAndReadLog() throws IOException, InterruptedException {
        process.toHandle().destroyForcibly(); // unlike Process.destroyForcibly, this keeps the stream open
        process.waitFor();
        lines.addAll(process.inputReader().readAllLines());
        return String.join("\n", lines);
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
