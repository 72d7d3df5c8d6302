package dev.braid.test.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VirtualThreadsTest {

    @Test
    void the_access_denied_message_shows_the_missing_JVM_flag() {
        assertThat(VirtualThreads.explanation(new IllegalAccessException(), getClass().getClassLoader().getUnnamedModule()))
                .isEqualTo(
                        """
                        virtual time: scheduling virtual threads requires access to JDK internals; add this flag to the command line \
                        of the JVM that runs the tests:
                            --add-opens java.base/java.lang=ALL-UNNAMED
                        Maven, in the maven-surefire-plugin configuration: <argLine>--add-opens java.base/java.lang=ALL-UNNAMED</argLine>
                        Gradle: tasks.test { jvmArgs("--add-opens=java.base/java.lang=ALL-UNNAMED") }""");
    }

    @Test
    void the_suggested_JVM_flag_includes_the_name_of_the_calling_module() {
        assertThat(VirtualThreads.explanation(new IllegalAccessException(), Object.class.getModule()))
                .contains("    --add-opens java.base/java.lang=java.base\n");
    }

    @Test
    void on_an_unsupported_JDK_the_message_gives_the_supported_version() {
        assertThat(VirtualThreads.explanation(new NoSuchMethodException(), Object.class.getModule()))
                .startsWith("virtual time: JDK " + Runtime.version() + " has no ThreadBuilders.newVirtualThread(")
                .endsWith("use JDK 25, which this version of Braid is tested with");
    }
}
