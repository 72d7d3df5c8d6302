package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the remaining time that tasks see and the message for a missed deadline (P9). Every form is covered. Other tests check exact times
 * with a manual clock.
 */
class RemainingSpecTest {

    private static final int TASKS = 100;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    private static final Pattern REPORT =
            Pattern.compile("crawl: deadline of 20 ms passed with 0( of 100)? tasks done"
                    + "(; still running: (?<named>crawl/\\d+ \\(.+?\\)(, crawl/\\d+ \\(.+?\\))?)"
                    + "( and (?<more>\\d+) more)?)?"
                    + "(; (?<waiting>\\d+|the rest) not started)?");

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#all")
    void P9_tasks_see_the_time_until_the_earliest_deadline(Combination combination) throws Exception {
        Context hour = Context.current().withTimeout(HOUR);
        FanOut minute = combination.policy().withTimeout(MINUTE);
        FanOut day = combination.policy().withTimeout(Duration.ofDays(1));

        hour.run(() -> combination.run(minute, 5, task -> {
            assertThat(Context.current().remaining().orElseThrow()).isPositive().isLessThanOrEqualTo(MINUTE);
            return task;
        }));
        hour.run(() -> combination.run(day, 5, task -> {
            assertThat(Context.current().remaining().orElseThrow()).isGreaterThan(MINUTE).isLessThanOrEqualTo(HOUR);
            combination.run(minute, 2, inner -> {
                assertThat(Context.current().remaining().orElseThrow()).isLessThanOrEqualTo(MINUTE);
                return inner;
            });
            return task;
        }));
        combination.run(5, task -> {
            assertThat(Context.current().remaining()).isEmpty();
            return task;
        });
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#all")
    void P9_the_exception_reports_the_progress_of_the_call(Combination combination) {
        Set<String> started = ConcurrentHashMap.newKeySet();
        FanOut policy = combination.policy().withName("crawl").withTimeout(Duration.ofMillis(20));

        Throwable thrown = catchThrowable(() -> combination.run(policy, TASKS, task -> {
            started.add("crawl/" + task);
            untilCancelled();
            return task;
        }));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        if (thrown instanceof DeadlineExceededException exceeded) {
            assertThat(exceeded.done()).isZero();
            assertThat(exceeded.running())
                    .doesNotHaveDuplicates()
                    .hasSizeLessThanOrEqualTo(Math.min(16, combination.concurrency(TASKS)));
            if (combination.input().isSized()) {
                assertThat(exceeded.waiting()).isPresent();
            }
        }
        Matcher report = REPORT.matcher(thrown.getMessage());
        assertThat(report.matches()).as(thrown.getMessage()).isTrue();
        String named = report.group("named") == null ? "" : report.group("named");
        Set<String> names = Pattern.compile("crawl/\\d+")
                .matcher(named)
                .results()
                .map(match -> match.group())
                .collect(Collectors.toSet());
        assertThat(started).containsAll(names);
        if (combination.input().isSized()) {
            int more = report.group("more") == null ? 0 : Integer.parseInt(report.group("more"));
            int waiting = report.group("waiting") == null ? 0 : Integer.parseInt(report.group("waiting"));
            assertThat(names.size() + more + waiting).isEqualTo(TASKS);
        }
    }
}
