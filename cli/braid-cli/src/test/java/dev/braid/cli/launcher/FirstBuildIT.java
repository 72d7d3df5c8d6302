package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launcher in a checkout that has not been built yet. A stub replaces {@code mvn} and prints how it was called. */
@Tag("slow")
class FirstBuildIT {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void the_launcher_builds_the_command_with_the_JDK_that_it_found() throws Exception {
        Path checkout = Shell.launcher().resolveSibling("");
        String copy = "cp '" + checkout + "/braid' . && mkdir -p cli/braid-cli/src && "
                + "cp -r '" + checkout + "/cli/braid-cli/src/launcher' cli/braid-cli/src && ";
        String tools = "ln -s '" + System.getProperty("java.home") + "' 'jdk & co' && mkdir tools && "
                + "printf '%s\\n' '#!/bin/sh' 'echo \"JAVA_HOME=$JAVA_HOME mvn $*\"; exit 1' >tools/mvn && chmod +x tools/mvn && ";

        Result result =
                new Shell(directory).run(copy + tools + "PATH=$PWD/tools:$PATH BRAID_JAVA_HOME=\"$PWD/jdk & co\" ./braid --version");

        assertThat(result.status()).isEqualTo(125);
        assertThat(result.err()).containsPattern("JAVA_HOME=\\S+/jdk & co mvn .* --toolchains cli/braid-cli/src/launcher/toolchains.xml\n");
    }

    @Test
    void exported_shell_options_do_not_affect_the_build() throws Exception {
        String script = """
                real=$(dirname "$(type -P braid)")
                mkdir -p tools jdk/bin cli/braid-cli/{src,target}
                cp "$real/braid" . && cp -r "$real/cli/braid-cli/src/launcher" cli/braid-cli/src
                touch cli/braid-cli/target/build.{lock,log}
                printf '#!/bin/sh\\necho java\\n' >jdk/bin/java; echo JAVA_VERSION=25 >jdk/release
                printf '#!/usr/bin/env bash\\nfalse; echo tools/* $NOT_SET >&3\\n' >tools/mvn; chmod +x tools/mvn jdk/bin/java
                export PATH=$PWD/tools:$PATH BRAID_JAVA_HOME=$PWD/jdk
                env SHELLOPTS=errexit:noglob:xtrace:noclobber ./braid --version 3>&1
                """;

        assertThat(new Shell(directory).run(script).out().lines()).containsExactly("tools/mvn", "java");
    }

    @Test
    void missing_modules_trigger_a_build_unless_Maven_is_still_running() throws Exception {
        String script = """
                real=$(dirname "$(type -P braid)")
                mkdir -p tools jdk/bin cli/braid-cli/{src,target}
                cp "$real/braid" . && cp -r "$real/cli/braid-cli/src/launcher" cli/braid-cli/src
                printf '#!/bin/sh\\necho java\\n' >jdk/bin/java; echo JAVA_VERSION=25 >jdk/release
                printf '#!/bin/sh\\necho mvn >&3\\n' >tools/mvn; chmod +x tools/mvn jdk/bin/java
                export PATH=$PWD/tools:$PATH BRAID_JAVA_HOME=$PWD/jdk; exec 3>&1
                sh -c './braid --prepare; ./braid run prog --cluster x; echo finished'
                ./braid --version
                """;

        assertThat(new Shell(directory).run(script).out().lines()).containsExactly("java", "java", "finished", "mvn", "java");
    }
}
