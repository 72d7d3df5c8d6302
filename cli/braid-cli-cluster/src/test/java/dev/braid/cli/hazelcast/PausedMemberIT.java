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

/** A {@code braid member} stands still until its cluster has expelled it. */
@Tag("slow")
class PausedMemberIT {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void an_expelled_member_returns_by_itself_and_runs_lines() throws Exception {
        MemberProcess.createSecret(folder);
        List<String> addresses = FreeAddresses.find(2);
        MemberProcess awake = MemberProcess.start(folder, addresses.get(0), addresses);
        MemberProcess paused = MemberProcess.start(folder, addresses.get(1), addresses, "--tags", "paused");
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
            assertThat(awake.killAndReadLog() + paused.killAndReadLog()).as("the filter passes a merge").doesNotContain("rejected");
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
        return new Shell(folder).run(Map.of(), script).out();
    }
}
