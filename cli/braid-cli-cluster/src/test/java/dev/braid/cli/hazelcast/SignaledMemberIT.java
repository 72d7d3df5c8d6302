package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to a job if SIGTERM reaches both the job and its member, as under systemd. */
@Tag("slow")
class SignaledMemberIT {

    /** Records its member's PID, and waits for the file {@code go}. On SIGTERM, it exits with 0 before it has created {@code done}. */
    private static final String JOB = """
            sh -c 'trap "exit 0" TERM; echo $PPID >>begun; until [ -e go ]; do sleep 0.02; done; touch $0' ::: done""";

    private final Path directory;
    private final List<MemberProcess> members = new ArrayList<>();

    SignaledMemberIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach void stopMembers() throws InterruptedException {
        for (MemberProcess member : members) {
            member.kill();
        }
    }

    @Test void a_job_that_traps_the_signal_and_exits_with_0_is_run_again_instead_of_being_logged_as_finished() throws Exception {
        String addresses = startMembers(3);
        var run = new FutureTask<>(() -> shell("braid run --cluster " + addresses + " --joblog log " + JOB));
        Thread.startVirtualThread(run);

        shell("kill -TERM %1$s $(pgrep -P %1$s)".formatted(awaitStart(1, run)));
        shell("kill -TERM $(pgrep -P %1$s) %1$s".formatted(awaitStart(2, run)));
        awaitStart(3, run);
        Files.createFile(directory.resolve("go"));

        assertThat(run.get().status()).isZero();
        assertThat(directory.resolve("done")).exists();
        assertThat(shell("cut -f 7,8 log").out()).isEqualTo("Exitval\tSignal\n0\t0\n");
    }

    private String startMembers(int count) throws Exception {
        MemberProcess.createSecret(directory);
        List<String> addresses = FreeAddresses.find(count);
        addresses.forEach(address -> members.add(MemberProcess.start(directory, address, addresses)));
        for (MemberProcess member : members) {
            member.awaitPrinted("ready at " + member.address());
        }
        while (shell("braid members " + addresses.getFirst()).out().lines().count() < count) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return String.join(",", addresses);
    }

    /** Waits until the job has started {@code count} times, and returns the PID of the member that runs it now. */
    private String awaitStart(int count, Future<?> run) throws Exception {
        Path begun = directory.resolve("begun");
        while (Files.notExists(begun) || Files.readAllLines(begun).size() < count) {
            assertThat(run).as("the run, before start %d of its job", count).isNotDone();
            TimeUnit.MILLISECONDS.sleep(10);
        }
        return Files.readAllLines(begun).getLast();
    }

    private Result shell(String script) throws Exception {
        return new Shell(directory).run(script);
    }
}
