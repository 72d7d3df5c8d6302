package dev.braid.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FailureLineTest {

    static Stream<Arguments> outputs() {
        return Stream.of(
                arguments("Exception in thread \"main\" java.io.IOException: no disk\n\tat com.example.Db.run(Db.java:9)", "java.io.IOException: no disk"),
                arguments(
                        "a.SurvivedException: x\n\tat a.B.c\nERROR failed\na.LoadException: no\n\tat a.B.c\nCaused by: a.Mid\n\t... 3 more\nCaused by: a.Root: why\n\tat a.B.c",
                        "a.LoadException: no\nCaused by: a.Root: why"),
                arguments("Traceback (most recent call last):\n  File \"a.py\", line 1, in <module>\n    raise Error\nKeyError: 'id'\nbye", "KeyError: 'id'"),
                arguments("/a.js:1\nnull.x\n     ^\n\nTypeError: Cannot read x\n    at /a.js:1:6\n\nNode.js v20.1.0", "TypeError: Cannot read x"),
                arguments("panic: index out of range\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:5 +0x1d\nexit status 2", "panic: index out of range"),
                arguments("thread 'main' panicked at src/main.rs:2:5:\nno config\nnote: run with `RUST_BACKTRACE=1`", "no config"),
                arguments("a.c:1:1: warning: odd\na.c:3:5: error: unknown type\n    |  ^~~\na.c:9:1: error: more\nmake: *** [a] Error 1", "a.c:3:5: error: unknown type"),
                arguments("ssh: Could not resolve hostname a\nlost connection", "ssh: Could not resolve hostname a"),
                arguments("tar: a: Cannot open\ntar: Error is not recoverable: exiting now", "tar: a: Cannot open"),
                arguments("ls: cannot access 'a'\nmake: *** [Makefile:2: all] Error 2", "ls: cannot access 'a'"),
                arguments("checking\nthe door is shut\n\n", "the door is shut"),
                arguments("", ""));
    }

    @ParameterizedTest
    @MethodSource("outputs")
    void the_line_that_explains_the_failure_is_found_in_either_stream(String output, String line) {
        assertThat(FailureLine.of(output, "")).isEqualTo(line);
        assertThat(FailureLine.of("", output)).isEqualTo(line);
    }

    @Test
    void standard_error_is_preferred_unless_only_standard_output_contains_an_error() {
        assertThat(FailureLine.of("Picked up JAVA_TOOL_OPTIONS", "[INFO] a\n[ERROR] tests fail\n[ERROR] see the log")).isEqualTo("[ERROR] tests fail");
        assertThat(FailureLine.of("cannot connect", "ERROR in the data")).isEqualTo("cannot connect");
        assertThat(FailureLine.of("the door is shut", "0 failed")).isEqualTo("the door is shut");
    }
}
