package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.cli.admin.MemberCommand;
import dev.braid.cli.admin.MembersCommand;
import dev.braid.cli.admin.SecretCommand;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.option.SecretOptions;
import dev.braid.cli.plan.OptionParser;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.run.Command.Result;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code braid secret}, and how the other commands select their secret. */
class SecretTest {

    private final Path home;
    private final Path file;
    private String configHome = "";

    SecretTest(@TempDir Path home) {
        this.home = home;
        this.file = home.resolve(".config/braid/cluster-secret");
    }

    @Test void a_new_secret_is_private_and_is_not_printed() throws Exception {
        Result result = create();

        assertThat(result.status()).isZero();
        assertThat(result.out() + result.err()).contains(file.toString(), "Running members must be restarted")
                .doesNotContain(Files.readString(file).strip());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        for (String directory : List.of(".config", ".config/braid")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(directory)))).isEqualTo("rwx------");
        }
    }

    @Test void an_existing_secret_is_never_overwritten() throws Exception {
        create();
        String before = Files.readString(file);

        Result result = create();

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains(file + " already exists");
        assertThat(file).hasContent(before);
    }

    @Test void a_secret_is_not_written_through_a_symbolic_link() throws Exception {
        Path link = Files.createSymbolicLink(home.resolve("link"), home.resolve("target"));

        assertThat(create("--secret-file", link.toString()).status()).isEqualTo(1);
        assertThat(home.resolve("target")).doesNotExist();
    }

    @Test void a_positional_argument_or_an_empty_file_name_is_rejected_and_creates_no_file() {
        assertThatThrownBy(() -> create("file")).hasMessageContaining("use --secret-file");
        assertThatThrownBy(() -> create("--secret-file=")).hasMessageContaining("the file name is empty");
        assertThat(home).isEmptyDirectory();
    }

    @Test void a_member_creates_the_default_file_once_and_says_where_it_is() throws Exception {
        String first = startMember();
        String secret = Files.readString(file);

        assertThat(first).contains("created a cluster secret in " + file, "other machines need a copy").doesNotContain(secret.strip());
        assertThat(selected()).isEqualTo("the cluster secret in " + file);
        assertThat(startMember()).doesNotContain("created");
        assertThat(file).hasContent(secret);
    }

    @Test void members_that_start_at_once_share_one_secret() throws Exception {
        var start = new CyclicBarrier(4);
        Callable<String> member = () -> {
            start.await();
            return startMember();
        };
        List<String> printed;

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            printed = threads.invokeAll(Collections.nCopies(start.getParties(), member)).stream().map(Future::resultNow).toList();
        }

        assertThat(printed).filteredOn(text -> text.contains("created a cluster secret")).hasSize(1);
        assertThat(home.resolve(".config/braid").toFile().list()).containsExactly("cluster-secret");
    }

    @Test void a_member_creates_no_secret_if_it_has_opted_out_or_was_given_a_file() throws Exception {
        create("--secret-file", home + "/named");

        startMember("--no-secret");
        startMember("--secret-file", home + "/named");

        assertThat(home.resolve(".config")).doesNotExist();
    }

    @Test void a_member_that_cannot_create_a_secret_does_not_start() throws IOException {
        Files.createFile(home.resolve(".config"));

        assertThatThrownBy(this::startMember)
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll("cannot create a cluster secret in " + file, "--secret-file");
    }

    @Test void the_default_file_is_used_once_it_exists() throws Exception {
        assertThat(selected()).isEqualTo("no cluster secret (" + file + " does not exist)");
        create();
        assertThat(selected()).isEqualTo("the cluster secret in " + file);
    }

    @Test void XDG_CONFIG_HOME_sets_the_location_of_the_default_file() throws Exception {
        configHome = home.resolve("other").toString();
        create();

        assertThat(selected()).isEqualTo("the cluster secret in " + configHome + "/braid/cluster-secret");
    }

    @Test void without_HOME_the_default_file_is_in_the_home_directory_of_the_account() throws Exception {
        Command service = command().with("HOME", "");

        assertThat(service.run(console -> console.print(SecretOptions.defaultFile(console).orElseThrow().text())).out())
                .isEqualTo(System.getProperty("user.home") + "/.config/braid/cluster-secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r-----", "rw----r--", "rw--w----"})
    void private_permissions_are_required_only_for_the_default_file(String permissions) throws Exception {
        create();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));

        assertAllRefuse(file + " is accessible to other users; restrict it with chmod 600");
        assertThat(selected("--secret-file", file.toString())).isEqualTo("the cluster secret in " + file);
    }

    @Test void the_default_file_must_belong_to_the_user() throws Exception {
        create();
        assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "only root can give a file away");
        Files.setAttribute(file, "unix:uid", 65_534);

        assertAllRefuse(file + " belongs to another user");
    }

    @ParameterizedTest
    @CsvSource({"'', empty", "password, too short"})
    void an_invalid_default_file_is_an_error(String content, String problem) throws Exception {
        create();
        Files.writeString(file, content);

        assertAllRefuse(file + " is " + problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {".config", ".config/braid", ".config/braid/cluster-secret"})
    void a_dangling_symbolic_link_is_an_error_rather_than_an_absent_secret(String name) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.createSymbolicLink(home.resolve(name), home.resolve("unmounted"));

        assertAllRefuse("cannot read the cluster secret in " + file);
    }

    @Test void explicit_secret_options_work_even_if_the_default_file_is_unreadable() throws Exception {
        Files.createDirectories(file);
        create("--secret-file", home + "/named");

        assertAllRefuse("cannot read the cluster secret in " + file);
        assertThat(selected("--no-secret")).isEqualTo("no cluster secret (--no-secret was given)");
        assertThat(selected("--secret-file=" + home + "/named")).isEqualTo("the cluster secret in " + home + "/named");
    }

    @Test void a_bad_option_does_not_fall_back_to_the_default_file() throws Exception {
        create();

        assertAllRefuse("cannot read the cluster secret in " + home + "/missing", "--secret-file", home + "/missing");
        assertAllRefuse("/dev/zero is too long", "--secret-file", "/dev/zero");
        assertAllRefuse("the file name is empty", "--secret-file", "");
        assertAllRefuse("contradict each other", "--secret-file", file.toString(), "--no-secret");
        assertAllRefuse("no value", "--no-secret=false");
    }

    @Test void a_local_run_ignores_the_default_file_and_rejects_secret_options() throws Exception {
        Files.createDirectories(file);

        assertThat(command().run("echo", ":::", "a")).isEqualTo(new Result(0, "a\n", ""));
        assertThatThrownBy(() -> command().run("--no-secret", "echo")).hasMessageContaining("no effect without --cluster");
    }

    @Test void a_run_does_not_overwrite_its_secret() throws Exception {
        create();

        assertThatThrownBy(() -> command().run("--cluster", "a:1", "--report", file.toString(), "echo"))
                .hasMessageContaining("it holds the cluster secret");
    }

    private Command command() {
        return new Command().with("HOME", home.toString()).with("XDG_CONFIG_HOME", configHome);
    }

    private Result create(String... options) throws UsageException {
        return command().run(console -> SecretCommand.run(args(options), console));
    }

    /** Returns what {@code braid member} prints. It fails once it has its secret, because the cluster module is not on the class path. */
    private String startMember(String... options) throws UsageException {
        return command().run(console -> MemberCommand.run(args(options), console)).err();
    }

    /** Describes the secret that {@code braid run --cluster} selects. */
    private String selected(String... options) throws UsageException {
        return command().run(console -> {
            RunOptions run = OptionParser.parse(args(options, "--cluster", "a:1"), console).orElseThrow();
            return console.print(run.cluster().orElseThrow().secret().toString());
        }).out();
    }

    /**
     * Asserts that every cluster command fails with {@code message}. A command that wrongly continued could not connect or listen, because
     * the cluster module is not on the class path.
     */
    private void assertAllRefuse(String message, String... options) {
        List<Command.ConsoleCommand> commands = List.of(
                console -> MemberCommand.run(args(options), console),
                console -> MembersCommand.run(args(options, "a:1"), console),
                console -> RunCommand.run(args(options, "--cluster", "a:1", "echo"), console));
        for (Command.ConsoleCommand each : commands) {
            assertThatThrownBy(() -> command().run(each)).isInstanceOf(UsageException.class).hasMessageContaining(message);
        }
    }

    private static List<Bytes> args(String[] options, String... more) {
        return Stream.concat(Stream.of(options), Stream.of(more)).map(Bytes::of).toList();
    }
}
