package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.RemoteFunction;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.os.Errno;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code braid run --cluster} against real members that share a secret. The tests shut down two members and kill another. */
@Tag("slow")
class ClusterIT {

    /** A job that records its member's PID, waits for the file {@code go-$0}, and prints its input. */
    private static final String HOLD = "sh -c 'echo $PPID >>begun-$0; until [ -e go-$0 ]; do sleep 0.02; done; echo $1' ";

    @TempDir
    private static Path directory = Path.of("");

    private static ClusterSecret secret;

    private static final List<MemberProcess> MEMBERS = new ArrayList<>();

    @BeforeAll static void startMembers() throws Exception {
        secret = ClusterSecret.read(MemberProcess.createSecret(directory));
        List<String> addresses = FreeAddresses.find(5);
        String[] offers = {"--tags", "ssd, eu", "--resources", "gpu=2", "--classpath", MemberProcess.testClasses()};
        for (String address : addresses) {
            MEMBERS.add(MemberProcess.start(directory, address, addresses, MEMBERS.size() == 1 ? offers : new String[0]));
        }
        for (MemberProcess member : MEMBERS) {
            member.awaitPrinted("ready at " + member.address() + ", with 1 slot");
        }
        while (run("braid members $member").out().lines().count() < MEMBERS.size()) {
            TimeUnit.MILLISECONDS.sleep(100); // the other members may not have discovered the newest member yet
        }
    }

    @AfterAll static void stopMembers() throws InterruptedException {
        for (MemberProcess member : MEMBERS) {
            member.kill();
        }
    }

    private static Result run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(Map.of("member", MEMBERS.getFirst().address()), script);
    }

    @Test void outputs_are_the_same_as_without_a_cluster() throws Exception {
        String files = "find '" + Path.of("../..").toRealPath() + "' -name 'pom.xml' -not -path '*/target/*' | sort | ";

        Result result = run(files + "braid run --cluster $member md5sum {}");

        assertThat(result).isEqualTo(run(files + "braid run md5sum {}"));
        assertThat(result.out().lines()).hasSizeGreaterThan(10);
    }

    @Test void inputs_are_grouped_and_spread_over_the_slots() throws Exception {
        assertThat(run("seq 5 | braid run --cluster $member -N2 'echo x{}'")).isEqualTo(new Result(0, "x1 x2\nx3 x4\nx5\n", ""));
        assertThat(run("seq 4 | braid run --cluster $member -j2 -X echo")).isEqualTo(new Result(0, "1 2\n3 4\n", ""));
        assertThat(run("seq 60000 | braid run --cluster $member -X printf '%s\\n' | md5sum")).isEqualTo(run("seq 60000 | md5sum"));
    }

    @Test void a_quoted_command_runs_as_a_script_unless_the_member_has_a_program_of_that_name() throws Exception {
        Result result = run("""
                mkdir -p 'echo at' 'caller/echo at'
                echo 'echo program' | tee 'echo at/member' >'caller/echo at/caller'
                chmod +x 'echo at/member' 'caller/echo at/caller'
                cd caller
                braid run -j1 --cluster $member --joblog log 'echo at/{}' ::: member caller '$(id)'
                sort -n log | cut -f 9""");

        assertThat(result).isEqualTo(new Result(0, """
                program
                at/caller
                at/$(id)
                Command
                'echo at/member'
                echo at/caller
                echo at/'$(id)'
                """, ""));
    }

    @Test void an_exported_function_is_rejected_and_the_suggested_fix_works() throws Exception {
        String function = "greet() { echo hello $1; }; export -f greet; braid run --cluster $member ";
        String remedy = "\"$(declare -f greet); greet {}\"";

        assertThat(run(function + "greet ::: a").err()).contains("greet is not available on cluster members", remedy);
        assertThat(run(function + remedy + " ::: a")).isEqualTo(new Result(0, "hello a\n", ""));
    }

    @Test void the_first_failure_cancels_the_other_jobs() throws Exception {
        Result result = run("seq 50 | braid run --cluster $member sh -c '[ $1 = 2 ] && echo no >&2 && exit 7; [ $1 = 1 ] || exec sleep 8640$0' 7 {}");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).startsWith("no\nbraid run: line 2 (\"2\"): exit status 7").contains("stopped at the first failure");
        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream())).noneMatch(line -> line.contains("sleep 86407"));
    }

    @Test void large_outputs_arrive_intact() throws Exception {
        String command = "sh -c 'seq $1; seq $1 | tac >&2' _ ::: 300000 2 400000";

        assertThat(run("braid run --cluster $member " + command + " 2>err | md5sum; md5sum <err"))
                .isEqualTo(run("braid run " + command + " 2>err | md5sum; md5sum <err"));
    }

    @Test void the_report_shows_which_members_ran_the_jobs() throws Exception {
        run("braid run --cluster $member --report members.html true ::: 1 2 3");

        assertThat(Files.readString(directory.resolve("members.html"))).containsPattern("\"member\":\"127\\.0\\.0\\.1:\\d+\"");
    }

    @Test void a_job_that_times_out_is_terminated_on_its_member() throws Exception {
        // The timeout uses the real clock and may expire before the member starts the job, so double it until the job prints its output.
        Result result;
        int seconds = 1;
        do {
            result = run("braid run --cluster $member --task-timeout " + seconds + " sh -c 'echo before; touch printed; exec sleep 86408' ::: a");
            assertThat(result.err()).startsWith("braid run: line 1 (\"a\"): timed out");
            assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream())).noneMatch(line -> line.contains("sleep 86408"));
            seconds *= 2;
        } while (Files.notExists(directory.resolve("printed")));

        assertThat(result.out()).isEqualTo("before\n");
    }

    @Test void on_SIGTERM_a_member_finishes_its_running_jobs_before_it_exits() throws Exception {
        MemberProcess member = MEMBERS.get(2);
        CompletableFuture<Result> run = startBlockedJobs("drain", member);

        member.process().toHandle().destroy();
        member.awaitPrinted("stopping: waiting for 1 job to finish");
        Files.createFile(directory.resolve("go-drain"));

        assertThat(run.join()).isEqualTo(new Result(0, "1\n2\n3\n4\n5\n6\n", ""));
        assertThat(Files.readAllLines(directory.resolve("begun-drain"))).hasSize(6);
        assertThat(member.process().waitFor()).isZero();
    }

    @Test void if_SIGTERM_reaches_a_member_and_its_job_then_the_job_runs_on_another_member() throws Exception {
        MemberProcess member = MEMBERS.get(4);
        CompletableFuture<Result> run = startBlockedJobs("reboot", member);

        run("kill -TERM %1$s $(pgrep -P %1$s)".formatted(member.process().pid()));
        assertThat(member.process().waitFor()).isZero();
        Files.createFile(directory.resolve("go-reboot"));

        assertThat(run.join()).isEqualTo(new Result(0, "1\n2\n3\n4\n5\n6\n", ""));
        assertThat(Files.readAllLines(directory.resolve("begun-reboot"))).hasSize(7);
    }

    @Test void the_jobs_of_a_killed_member_are_rerun_on_other_members() throws Exception {
        MemberProcess member = MEMBERS.get(3);
        CompletableFuture<Result> run = startBlockedJobs("kill", member);

        member.kill();
        Files.createFile(directory.resolve("go-kill"));

        assertThat(run.join().out()).isEqualTo("1\n2\n3\n4\n5\n6\n");
        assertThat(run.join().err()).contains("braid run: lost the member " + member.address());
    }

    /** Starts a run of six blocking jobs, and returns once {@code member} is running one of them. */
    private static CompletableFuture<Result> startBlockedJobs(String name, MemberProcess member) throws Exception {
        CompletableFuture<Result> run = CompletableFuture.supplyAsync(() -> {
            try {
                return run("seq 6 | braid run --cluster $member " + HOLD + name);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }, Thread::startVirtualThread); // avoid the common pool, because Process.onExit may need its only thread
        Path begun = directory.resolve("begun-" + name);
        while (!Files.exists(begun) || !Files.readAllLines(begun).contains(String.valueOf(member.process().pid()))) {
            assertThat(run).isNotDone();
            TimeUnit.MILLISECONDS.sleep(10);
        }
        return run;
    }

    @Test void members_are_listed_with_slots_and_version() throws Exception {
        Result result = run("braid members $member");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).containsPattern(MEMBERS.get(0).address() + "\t1 slot\tbraid \\d\\S+\n");
        assertThat(result.out()).containsPattern(MEMBERS.get(1).address() + "\t1 slot\tbraid \\d\\S+\ttags eu,ssd\n");
    }

    @Test void the_member_tag_option_restricts_jobs_to_members_with_that_tag() throws Exception {
        assertThat(run("seq 8 | braid run --cluster $member --member-tag ssd sh -c 'echo $PPID' | sort -u").out())
                .isEqualTo(MEMBERS.get(1).process().pid() + "\n");
        assertThat(run("braid run --cluster $member --member-tag hdd echo ::: a")).isEqualTo(new Result(1, "",
                "braid run: --member-tag hdd: no member has this tag; braid members lists their tags, and braid member --tags sets them\n"));
    }

    /** A task that returns the PID of the member that runs it. */
    private record MemberPid() implements RemoteFunction<Integer, Long, RuntimeException> {

        @Override
        public Long apply(Integer task) {
            return ProcessHandle.current().pid();
        }
    }

    @Test void library_tasks_that_need_a_resource_run_on_the_member_that_offers_it() throws Exception {
        try (HazelcastEngine cluster = HazelcastEngine.connect(secret, MEMBERS.getFirst().address())) {
            List<Long> members = FanOut.unlimited().on(cluster).withResource("gpu", 2).map(List.of(1, 2, 3), new MemberPid());

            assertThat(members).containsExactlyElementsOf(Collections.nCopies(3, MEMBERS.get(1).process().pid()));
        }
    }

    @Test void a_malformed_list_of_tags_or_resources_is_rejected() throws Exception {
        assertThat(run("braid member --tags eu,,ssd").err())
                .contains("--tags eu,,ssd: not a comma-separated list of names; use a value such as");
        assertThat(run("braid member --resources gpu=0").err())
                .contains("--resources gpu=0: not a comma-separated list of NAME=COUNT pairs with positive counts");
    }

    @Test void a_member_reports_that_its_port_is_already_in_use() throws Exception {
        assertThat(run("braid member --bind $member").err()).contains("the port is already in use; omit it");
    }

    @Test void a_refused_connection_is_reported_with_its_address() throws Exception {
        String address = FreeAddresses.find(1).getFirst();

        assertThat(run("braid run --cluster " + address + " echo ::: a")).isEqualTo(new Result(1, "",
                "braid run: no member can be reached at " + address + ": " + Errno.ECONNREFUSED.message().toLowerCase(Locale.ROOT)
                        + "; check the address, or start a member there with braid member\n"));
    }
}
