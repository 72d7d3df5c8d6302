package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Suspends a {@code braid member} process until the cluster expels it, and then resumes it. */
@Tag("slow")
class PausedMemberIT {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void an_expelled_member_rejoins_automatically_and_runs_jobs() throws Exception {
        MemberProcess.createSecret(directory);
        List<String> addresses = FreeAddresses.find(2);
        MemberProcess awake = MemberProcess.start(directory, addresses.get(0), addresses);
        MemberProcess paused = MemberProcess.start(directory, addresses.get(1), addresses, "--tags", "paused");
        try {
            awake.awaitPrinted("ready at");
            paused.awaitPrinted("ready at");
            awaitListed(2, awake);

            run("kill -STOP " + paused.process().pid());
            awaitListed(1, awake);
            run("kill -CONT " + paused.process().pid());
            awaitListed(2, awake);

            assertThat(run("braid run --cluster " + awake.address() + " --member-tag paused sh -c 'echo $PPID' ::: a"))
                    .isEqualTo(paused.process().pid() + "\n");
            assertThat(awake.killAndReadLog() + paused.killAndReadLog()).as("the class filter must accept the merge messages")
                    .doesNotContain("rejected");
        } finally {
            awake.kill();
            paused.kill();
        }
    }

    private void awaitListed(int count, MemberProcess asked) throws IOException, InterruptedException {
        while (run("braid members " + asked.address()).lines().count() != count) {
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private String run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(Map.of(), script).out();
    }
}
