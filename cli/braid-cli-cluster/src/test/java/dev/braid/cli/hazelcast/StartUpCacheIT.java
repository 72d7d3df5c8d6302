package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which start-up cache a run uses. A JVM that refuses one says nothing, so the tests look at the files in its memory. */
@Tag("slow")
class StartUpCacheIT {

    /** Prints the folder of the cache that the process {@code $1} has mapped, by default its parent. */
    private static final String SHOW_CACHE = "sh -c 'basename \"$(dirname \"$(grep -om1 \"/.*[.]aot\" /proc/${1:-$PPID}/maps)\")\"' _ ";

    @TempDir
    private Path folder = Path.of("");

    @Test void a_run_on_a_cluster_uses_the_cache_for_clusters() throws Exception {
        List<String> addresses = FreeAddresses.find(1);
        MemberProcess member = MemberProcess.start(folder, addresses.getFirst(), addresses);
        try {
            member.awaitPrinted("ready at");

            for (String option : List.of("--cluster " + member.address(), "-j 1 --cluster=" + member.address())) {
                assertThat(run("exec braid run " + option + " " + SHOW_CACHE + "::: $$")).as(option).isEqualTo(new Result(0, "cluster\n", ""));
            }
        } finally {
            member.kill();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--cluster production", "--cluster-name=a:1"})
    void other_runs_use_the_ordinary_cache_also_if_their_program_has_such_an_option(String option) throws Exception {
        assertThat(run("braid run " + SHOW_CACHE + "'' " + option + " ::: a")).isEqualTo(new Result(0, "cache\n", ""));
    }

    private Result run(String script) throws IOException, InterruptedException {
        return new Shell(folder).run(Map.of(), script);
    }
}
