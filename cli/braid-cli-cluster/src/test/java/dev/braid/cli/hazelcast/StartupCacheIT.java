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

/** Tests which startup cache a run uses. The JVM rejects a cache silently, so the tests inspect its memory-mapped files. */
@Tag("slow")
class StartupCacheIT {

    /** A job that prints the directory name of the cache that process {@code $1} has mapped. The default is the job's parent process. */
    private static final String SHOW_CACHE = "sh -c 'basename \"$(dirname \"$(grep -om1 \"/.*[.]aot\" /proc/${1:-$PPID}/maps)\")\"' _ ";

    @TempDir
    private Path directory = Path.of("");

    @Test void a_run_on_a_cluster_uses_the_cluster_cache() throws Exception {
        List<String> addresses = FreeAddresses.find(1);
        MemberProcess member = MemberProcess.start(directory, addresses.getFirst(), addresses);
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
    void a_local_run_uses_the_default_cache_even_if_its_program_has_a_cluster_option(String option) throws Exception {
        assertThat(run("braid run " + SHOW_CACHE + "'' " + option + " ::: a")).isEqualTo(new Result(0, "cache\n", ""));
    }

    private Result run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(Map.of(), script);
    }
}
