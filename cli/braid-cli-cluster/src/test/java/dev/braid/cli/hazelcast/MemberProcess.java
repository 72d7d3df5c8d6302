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
record MemberProcess(String address, Process process) {

    /** Starts a member of one slot that joins those at {@code others}. Its processes run in {@code folder}. */
    static MemberProcess start(Path folder, String address, List<String> others, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "env", "--default-signal=HUP,INT,PIPE,TERM", Shell.launcher().toString(),
                "member", "--slots", "1", "--bind", address, "--join", String.join(",", others)));
        command.addAll(List.of(options));
        try {
            return new MemberProcess(address, new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start());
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
        List<String> lines = new ArrayList<>();
        BufferedReader output = process.inputReader();
        for (String line; (line = output.readLine()) != null; ) {
            lines.add(line);
            if (line.contains(text)) {
                return line;
            }
        }
        throw new AssertionError("the member " + address + " ended without: " + text + "\n" + String.join("\n", lines));
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
