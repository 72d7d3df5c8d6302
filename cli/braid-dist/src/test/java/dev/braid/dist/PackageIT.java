package dev.braid.dist;

import static dev.braid.fixtures.shell.EnvironmentCheck.assertSameAsXargs;
import static dev.braid.fixtures.shell.EnvironmentCheck.everyName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.os.Errno;
import dev.braid.fixtures.otlp.OtlpReceiver;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the tarball and the Debian package. The tarball is unpacked and then moved, and must work without an installed JDK. */
class PackageIT {

    private static final Path MODULE = Path.of("").toAbsolutePath();

    @TempDir
    private static Path directory = Path.of("");

    @BeforeAll
    static void unpack() throws IOException, InterruptedException {
        run("chmod a+rx . && tar xf '" + MODULE + "'/target/braid-*-linux-*.tar.gz && mv braid-* braid && braid/bin/braid --version");
        run("mkdir 'andere Plätze' && mv braid 'andere Plätze' && ln -s 'andere Plätze/braid' braid && mkdir bin && ln -s ../braid/bin/braid bin/braid");
    }

    @Test
    void the_command_needs_no_JDK_or_environment_variables() throws Exception {
        String tools = "mkdir tools; ln -s $(type -P bash) $(type -P stat) tools; ";

        assertThat(run(tools + "env -i PATH=$PWD/tools braid/bin/braid run /bin/echo ::: a")).isEqualTo(new Result(0, "a\n", ""));
        assertThat(run("env -i PATH=$PWD/bin:/usr/bin:/bin braid run echo ::: a")).as("the result when run through a symbolic link")
                .isEqualTo(new Result(0, "a\n", ""));
        assertThat(run("cd bin && ./braid --version").out()).matches("braid \\d+\\.\\d+\\S* \\((commit [0-9a-f]{8,}(, changed)?, )?JDK \\d+\\S*\\)\n");
    }

    @Test
    void the_command_works_in_any_locale_and_passes_the_locale_on_to_its_jobs() throws Exception {
        String show = "braid run sh -c 'echo ${LC_ALL-none} $1' _ ::: ä";

        assertThat(run("env -i PATH=$PWD/bin:/usr/bin:/bin " + show).out()).isEqualTo("none ä\n");
        assertThat(run("env -i PATH=$PWD/bin:/usr/bin:/bin LC_ALL=C " + show).out()).isEqualTo("C ä\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mine", ""})
    void jobs_get_the_callers_value_for_every_name_in_the_launcher(String value) throws Exception {
        assertSameAsXargs(directory, everyName(value, directory.resolve("bin/braid")), "bin/braid run");
    }

    @Test
    void the_command_runs_jobs_on_a_cluster_with_the_environment_of_the_member() throws Exception {
        String start = "braid/bin/braid secret >/dev/null; "
                + "lib=a env --ignore-signal=CHLD braid/bin/braid member --bind "
                + FreeAddresses.find(1).getFirst() + " 2>member & m=$!; "
                + "while kill -0 $m && ! grep -qs ready member; do sleep 0.1; done; ";
        String address = "$(sed -nE 's/.*ready at ([^,]*),.*/\\1/p' member)";

        assertThat(run(start + "braid/bin/braid run --cluster " + address + " printenv ::: lib; kill $m; wait $m"))
                .isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void an_inaccessible_secret_is_an_error_unless_HOME_belongs_to_another_user() throws Exception {
        assumeTrue(run("id -u").out().equals("0\n"), "only root can switch users");
        String dryRun = " setpriv --reuid=65534 --regid=65534 --clear-groups braid/bin/braid run --dry-run --cluster a:1 echo ::: a";
        run("mkdir -m 700 locked");

        assertThat(run("XDG_CONFIG_HOME=$PWD/locked" + dryRun).err()).contains("locked/braid/cluster-secret: " + Errno.EACCES.message());
        assertThat(run("XDG_CONFIG_HOME= HOME=$PWD/locked" + dryRun)).isEqualTo(new Result(0, "echo a\n", ""));
    }

    @Test
    void the_startup_cache_stays_valid_after_the_installation_is_moved() throws Exception {
        String options = "-XX:+UseSerialGC -Xmx128m --enable-native-access=dev.braid.cli -XX:AOTCache=braid/lib/braid/start-up.aot -XX:AOTMode=on";

        assertThat(run("braid/lib/braid/runtime/bin/java " + options + " -m dev.braid.cli/dev.braid.cli.Main run echo ::: a")).isEqualTo(new Result(0, "a\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cat", "head -c 1000000", "head -c 0", "{ cat; echo more; }"})
    void a_read_only_installation_works_for_another_user_even_with_a_damaged_cache(String damage) throws Exception {
        String copy = "rm -rf copy; cp -r braid/. copy; " + damage + " <braid/lib/braid/start-up.aot >copy/lib/braid/start-up.aot; chmod -R a-w copy; ";
        String user = "user=; [ $(id -u) != 0 ] || user='setpriv --reuid=65534 --regid=65534 --clear-groups'; ";

        assertThat(run(copy + user + "$user copy/bin/braid run echo ::: a; chmod -R u+w copy")).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void a_damaged_cache_is_silently_rebuilt() throws Exception {
        String damage = "cp -r braid/. mended; head -c 1000000 braid/lib/braid/start-up.aot >mended/lib/braid/start-up.aot; ";

        assertThat(run(damage + "mended/bin/braid run echo ::: a; [ $(stat -c %s mended/lib/braid/start-up.aot) -gt 10000000 ]")).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void a_damaged_cache_that_cannot_be_rebuilt_is_not_used() throws Exception {
        String damage = "cp -r braid/. stuck; rm stuck/lib/braid/start-up.aot.made; mkdir stuck/lib/braid/start-up.aot.made; ";
        String count = "/bin/braid run sh -c 'tr \"\\0\" \"\\n\" </proc/$PPID/cmdline | grep -c ^-XX:AOTCache || :' ::: a; ";

        assertThat(run(damage + "braid" + count + "stuck" + count)).isEqualTo(new Result(0, "1\n0\n", ""));
    }

    @Test
    void a_moved_installation_uses_the_cluster_cache_unless_the_jar_timestamps_have_changed() throws Exception {
        String copy = "cp -r braid/. touched; chmod -R a-w touched; ";
        String user = "user=; [ $(id -u) != 0 ] || user='setpriv --reuid=65534 --regid=65534 --clear-groups'; ";
        // Passing --cluster to the job's program makes the launcher select the cluster cache, without the need for a member.
        String show = "/bin/braid run sh -c 'grep -om1 \"start-up.*aot\" /proc/$PPID/maps' _ --cluster localhost:5701 ::: a; ";

        assertThat(run(copy + user + "$user braid" + show + "$user touched" + show + "chmod -R u+w touched"))
                .isEqualTo(new Result(0, "start-up-cluster.aot\nstart-up.aot\n", ""));
    }

    @Test
    void the_command_exports_traces() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            assertThat(run(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint()), "seq 10 | braid/bin/braid run true")).isEqualTo(new Result(0, "", ""));

            assertThat(receiver.spans("braid run task")).hasSize(10);
            assertThat(receiver.spans("braid run")).hasSize(1);
        }
    }

    @Test
    void the_command_prints_the_same_checksums_as_sequential_md5sum() throws Exception {
        String files = "cd '" + MODULE + "/../..' && find . -path '*/src/*' -name '*.java' | sort | ";

        Result sums = run(files + "'" + directory + "'/braid/bin/braid run -j 4 md5sum {}");

        assertThat(sums).isEqualTo(run(files + "xargs md5sum"));
        assertThat(sums.out().lines()).hasSizeGreaterThan(100);
    }

    @Test
    void the_tarball_includes_the_man_page_and_shell_completions_and_licenses() throws Exception {
        assertThat(run("cd braid/share && cat man/man1/braid.1 man/man1/braid-run.1 bash-completion/completions/braid zsh/site-functions/_braid | grep -c jobs"
                + " && ls doc/braid/LICENSE doc/braid/jackson-core*/NOTICE doc/braid/fastcsv*/LICENSE"
                + " ../lib/braid/runtime/legal/java.base/LICENSE | wc -l").out()).matches("[1-9]\\d*\n4\n");
    }

    @Test
    void the_tarball_includes_every_license_file_of_every_third_party_jar() throws Exception {
        Pattern license = Pattern.compile("(?i).*(licen[sc]e|notice|copying|copyright|third.?party).*(?<!\\.class|/)");
        List<String> checked = new ArrayList<>();
        for (String jar : run("find '" + MODULE + "/target/jars' -name '*.jar' ! -name 'braid-*'").out().lines().toList()) {
            Path copies = directory.resolve("braid/share/doc/braid/" + Path.of(jar).getFileName().toString().replace(".jar", "-jar"));
            try (var zip = new ZipFile(jar)) {
                for (ZipEntry file : zip.stream().filter(entry -> license.matcher(entry.getName()).matches()).toList()) {
                    assertThat(copies.resolve(file.getName().replace("META-INF/", "")))
                            .hasBinaryContent(zip.getInputStream(file).readAllBytes());
                    checked.add(file.getName());
                }
            }
        }
        assertThat(checked).contains("LICENSE-ClassGraph.txt", "META-INF/NOTICE");
    }

    @Test
    void the_tarball_includes_the_documentation_for_the_command() {
        assertThat(List.of("command.md", "command-scripts.md", "migrating/xargs-and-gnu-parallel.md", "observability/command-tracing.md",
                        "CHANGELOG.md"))
                .allSatisfy(page -> assertThat(directory.resolve("braid/share/doc/braid").resolve(page)).isRegularFile());
    }

    @Test
    void the_pages_in_the_tarball_have_no_broken_links() throws Exception {
        assertNoBrokenLinks(directory.resolve("braid/share/doc/braid"));
    }

    @Test
    void the_pages_in_the_Debian_package_have_no_broken_links() throws Exception {
        assumeTrue(run("type -P dpkg-deb").status() == 0, "dpkg-deb is not installed");
        run("mkdir pages && dpkg-deb --fsys-tarfile '" + MODULE + "'/target/braid_*.deb | tar x -C pages ./usr/share/doc");

        assertNoBrokenLinks(directory.resolve("pages/usr/share/doc/braid"));
    }

    @Test
    void unpacking_the_tarball_preserves_the_permissions_of_existing_directories() throws Exception {
        String unpack = "tar xf '" + MODULE + "'/target/braid-*-linux-*.tar.gz -C home --strip-components=1";

        assertThat(run("mkdir -p home/share && chmod 700 home/share && " + unpack + " && stat -c %a home/share && home/bin/braid run echo ::: a"))
                .isEqualTo(new Result(0, "700\na\n", ""));
    }

    @Test
    void the_Debian_package_has_the_same_libraries_as_the_tarball() throws Exception {
        assumeTrue(run("type -P dpkg-deb").status() == 0, "dpkg-deb is not installed");

        assertThat(run("dpkg-deb -x '" + MODULE + "'/target/braid_*.deb debian && diff -r braid/lib debian/usr/lib && debian/usr/bin/braid run echo ::: a"))
                .isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void lintian_finds_no_errors_in_the_Debian_package() throws Exception {
        assumeTrue(run("type -P lintian").status() == 0, "lintian is not installed");

        // Remove lib/braid first. It takes lintian the longest to check, and its only errors come from the bundled JVM.
        String smaller = "dpkg-deb -R '" + MODULE + "'/target/braid_*.deb smaller && rm -r smaller/usr/lib/braid && dpkg-deb --root-owner-group -b smaller >built && ";

        assertThat(run(smaller + "lintian --allow-root --display-level '>=error' smaller.deb")).isEqualTo(new Result(0, "", ""));
    }

    private static void assertNoBrokenLinks(Path pages) throws IOException {
        Pattern relativeLink = Pattern.compile("]\\(([^):#]+)[)#]");
        try (Stream<Path> files = Files.walk(pages)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                assertThat(relativeLink.matcher(Files.readString(page)).results().map(link -> link.group(1))).as("links in %s", page)
                        .allMatch(link -> Files.exists(page.resolveSibling(link)));
            }
        }
        assertThat(Files.readString(pages.resolve("command.md"))).contains("](SECURITY.md)", "(`docs/cluster.md` in the source tree)");
    }

    private static Result run(String script) throws IOException, InterruptedException {
        return run(Map.of(), script);
    }

    private static Result run(Map<String, String> variables, String script) throws IOException, InterruptedException {
        return new Shell(directory).run(variables, script);
    }
}
