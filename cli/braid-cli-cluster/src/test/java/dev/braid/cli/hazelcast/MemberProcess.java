package dev.braid.cli.hazelcast;

import dev.braid.fixtures.shell.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A {@code braid member} process that listens on a local port. */
record MemberProcess(String address, Process process, List<String> lines) {

    /** Creates the default secret for members and shells that run in {@code directory}, and returns the path of the secret file. */
    static Path createSecret(Path directory) throws IOException, InterruptedException {
        new Shell(directory).run("braid secret");
        return directory.resolve(".config/braid/cluster-secret");
    }

    /** Starts a member with one slot that joins the members at the addresses in {@code others}. Its jobs run in {@code directory}. */
    static MemberProcess start(Path directory, String address, List<String> others, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "env", "--default-signal=HUP,INT,PIPE,TERM", "XDG_CONFIG_HOME=" + directory.resolve(".config"), Shell.launcher().toString(),
                "member", "--slots", "1", "--bind", address, "--join", String.join(",", others)));
        command.addAll(List.of(options));
        try {
            Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
            return new MemberProcess(address, process, new ArrayList<>());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the directory of the compiled test classes, for {@code --classpath}. */
    static String testClasses() throws URISyntaxException {
        return Path.of(MemberProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    /** Waits until the member has printed a line that contains {@code text}, and returns that line. */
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
        throw new AssertionError("the member " + address + " exited without printing: " + text + "\n" + String.join("\n", lines));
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
