package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests where {@code braid run --cluster} runs jobs when a member is busy, is broken or has just joined. */
@Tag("slow")
class JobPlacementIT {

    @TempDir
    private static Path directory = Path.of("");

    private static final List<String> ADDRESSES = new ArrayList<>();
    private static final List<MemberProcess> MEMBERS = new ArrayList<>();

    /** Starts two members with one slot each. Only the first has the file {@code data} in its working directory. */
    @BeforeAll static void startMembers() throws Exception {
        ADDRESSES.addAll(FreeAddresses.find(3));
        Files.createFile(directory.resolve("data"));
        startMember(directory, "--tags", "pair,first,growing");
        String secret = directory.resolve(".config/braid/cluster-secret").toString(); // the first member has created it
        startMember(Files.createDirectory(directory.resolve("empty")), "--tags", "pair,broken", "--secret-file", secret);
    }

    private static void startMember(Path directory, String... options) throws IOException {
        MEMBERS.add(MemberProcess.start(directory, ADDRESSES.get(MEMBERS.size()), ADDRESSES.subList(0, 1), options));
        MEMBERS.getLast().awaitPrinted("ready at");
    }

    @AfterAll static void stopMembers() throws InterruptedException {
        for (MemberProcess member : MEMBERS) {
            member.kill();
        }
    }

    /** Runs a script in which {@code $at TAG} expands to a {@code braid run} command for the members with that tag. */
    private static Result run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(Map.of("at", at()), script);
    }

    private static String at() {
        return "braid run --cluster " + ADDRESSES.getFirst() + " --member-tag";
    }

    private static String broken() {
        return ADDRESSES.get(1);
    }

    @Test void a_job_does_not_wait_for_a_busy_member_while_another_is_idle() throws Exception {
        Result result = run("""
                mkfifo held release
                $at first sh -c ': >held; cat release' ::: a &
                cat held
                $at pair echo ::: b
                : >release
                wait
                """);

        assertThat(result).isEqualTo(new Result(0, "b\n", ""));
    }

    @Test void a_run_in_progress_uses_the_slots_of_a_new_member() throws Exception {
        Process jobs = new Shell(directory).start("seq 4 | " + at()
                + " growing sh -c 'echo $1 >>slots; until [ $(wc -l <slots) = 4 ]; do sleep 0.05; done; echo $0' {} {%}");
        run("until [ -e slots ]; do sleep 0.05; done");

        startMember(directory, "--tags", "growing", "--slots", "3");

        assertThat(jobs.inputReader().lines()).containsExactly("1", "2", "3", "4");
        assertThat(jobs.waitFor()).isZero();
        assertThat(Files.readAllLines(directory.resolve("slots"))).containsExactlyInAnyOrder("1", "2", "3", "4");
    }

    @Test void the_jobs_option_limits_concurrency_across_all_members() throws Exception {
        assertThat(run("seq 20 | $at pair -j 1 --unordered echo {%}")).isEqualTo(new Result(0, "1\n".repeat(20), ""));
    }

    @Test void with_retries_all_jobs_succeed_despite_a_broken_member() throws Exception {
        Result result = run("seq 60 | $at pair --retries 2 sh -c 'cat data && sleep 0.01 && echo $0'");

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.out().lines()).hasSize(60);
    }

    @Test void a_broken_member_is_reported_once_and_fails_at_most_its_share_of_the_jobs() throws Exception {
        Result result = run("seq 100 | $at pair -k sh -c '[ -e data ] && sleep 0.02 && echo $0'");

        assertThat(result.out().lines()).hasSizeGreaterThanOrEqualTo(50);
        assertThat(result.err().lines().filter(line -> line.contains("the member " + broken()))).hasSize(1);
    }

    @Test void every_output_format_shows_on_which_member_a_job_failed() throws Exception {
        Result result = run("$at broken -k --jsonl --joblog log --report live.html {} ::: false no-such-program | tee run.jsonl");

        assertThat(result.err())
                .containsPattern("exit status 1 after .* at " + broken() + ": false\n")
                .contains("exit status 127 at " + broken() + ": no-such-program: command not found\n")
                .endsWith("; failures by member: 2 at " + broken() + "\n");
        String field = "\"member\":\"" + broken() + "\"";
        assertThat(result.out().lines()).hasSize(2).allMatch(line -> line.contains(field));
        assertThat(run("cut -f 2 log").out().lines()).containsExactly("Host", broken(), broken());
        assertThat(Files.readString(directory.resolve("live.html"))).containsSubsequence(field, field);
        assertThat(run("braid report run.jsonl && cat run.html").out()).containsSubsequence(field, field);
    }

    @Test void a_timeout_message_identifies_the_member() throws Exception {
        assertThat(run("$at broken --task-timeout 1ms sleep ::: 600").err())
                .containsPattern("timed out after .* at " + broken() + ": sleep 600\n")
                .endsWith("; failures by member: 1 at " + broken() + "\n");
    }
}
