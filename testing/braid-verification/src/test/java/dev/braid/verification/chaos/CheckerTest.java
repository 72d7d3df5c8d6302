package dev.braid.verification.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the checker detects each kind of guarantee violation, and accepts the same behavior when a fault explains it. */
class CheckerTest {

    /** A history in which client x is partitioned from all members between 1 s and 5 s. */
    private static final History SPLIT = new History(0, List.of(new Fault(Fault.Kind.SPLIT_CALLER, "x", "x", 1_000, 5_000)));

    private static final History CALM = new History(0, List.of());

    private static List<String> check(History history, String journal) {
        return check(history, journal, Duration.ZERO, Set.of());
    }

    /**
     * Checks a journal of comma-separated entries such as {@code 2 BEGUN a t1 c 0 1}. The fields are the time in seconds, type, node,
     * subject and text.
     */
    private static List<String> check(History history, String journal, Duration slack, Set<String> mayBeRested) {
        List<Entry> entries = Stream.of(journal.split(", ", -1))
                .map(line -> (line + " ").split(" ", 5))
                .map(field -> new Entry(
                        Long.parseLong(field[0]) * 1_000_000_000, Entry.Type.valueOf(field[1]), field[2], field[3], field[4].strip()))
                .toList();
        return new Checker(history, 0, entries, slack, mayBeRested).check();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            P1: has ended 1.000 s after | true  | MAP 9 0 a      | 1 BEGUN a t c 0 1, 2 RETURNED x c, 3 ENDED a t
            P1: has ended 18.000 s      | false | MAP 9 0 a      | 1 BEGUN a t c 0 1, 2 RETURNED x c, 20 ENDED a t
            P3: has begun after         | true  | MAP 9 0 a      | 2 RETURNED x c, 3 BEGUN a t c 0 1, 4 ENDED a t
            P4: has not ended           | false | MAP 9 0 a      | 1 BEGUN a t c 0 1, 2 ENDED a t
            beyond the limit            | true  | MAP 1 0 a      | 1 BEGUN a t c 0 1, 1 BEGUN b u c 1 1, 2 ENDED a t, 2 ENDED b u, 2 RETURNED x c
            P9: has ended 8.000 s after | true  | DEADLINE 9 1000 a | 9 RETURNED x c
            has failed without a reason | true  | MAP 9 0 a      | 5 FAILED x c no member
            P7: out of order            | false | MAP 9 0 a      | 5 WRONG x c P7: out of order
            again without a fault       | true  | MAP 9 0 a      | 1 BEGUN a t c 0 2, 2 ENDED a t, 2 RETURNED x c
            twice as the same attempt   | false | MAP 9 0 a      | 1 BEGUN a t c 0 1, 2 ENDED a t, 2 BEGUN b u c 0 1, 3 ENDED b u, 3 RETURNED x c
            without its tag             | false | TAGGED 9 0 b   | 1 BEGUN a t c 0 1, 2 ENDED a t, 2 RETURNED x c
            more of the resource        | false | RESOURCE 9 0 a | 1 BEGUN a t c 0 1, 1 BEGUN a u c 1 1, 1 BEGUN a v c 2 1, 2 ENDED a t, \
            2 ENDED a u, 2 ENDED a v, 2 RETURNED x c
            has died                    | false | MAP 9 0 a      | 1 RETURNED x c, 2 DOWN y -
            started without the secret  | false | OUTSIDER 9 0 a | 1 BEGUN a t c 0 1, 2 ENDED a t, 2 REJECTED x c wrong secret
            succeeded without the       | false | OUTSIDER 9 0 a | 2 RETURNED x c
            has failed without a reason | true  | OUTSIDER 9 0 a | 2 FAILED x c no member
            although it has the secret  | false | MAP 9 0 a      | 2 REJECTED x c wrong secret
            does not name its member    | false | MAP 9 0 a      | 1 CAUGHT x - c/0 a, 2 RETURNED x c
            does not name its member    | false | MAP 9 0 a      | 1 CAUGHT x - c/0 a thrown by a task at b, 2 RETURNED x c
            has failed without a reason | false | MAP 9 0 a      | 1 BEGUN a t c 0 1, 2 ENDED a t, 2 FAILED x c DiskFullException
            although b was suitable     | true  | MAP 9 0 a b    | 1 BEGUN a t c 0 1, 1 DISK_FULL a t, 1 BEGUN a u c 0 1, \
            1 DISK_FULL a u, 2 FAILED x c DiskFullException
            twice as the same attempt   | false | MAP 9 0 a b    | 1 BEGUN a t c 0 1, 1 DISK_FULL a t, 1 BEGUN b u c 0 1, 2 ENDED b u, \
            2 BEGUN b v c 0 1, 3 ENDED b v, 3 RETURNED x c
            has left a, the owner       | true  | AFFINITY 9 0 a b | 1 BEGUN a t c 0 1, 1 DISK_FULL a t, 1 BEGUN b u c 0 1, 2 ENDED b u, \
            2 RETURNED x c
            """)
    void a_violation_is_reported_unless_a_network_partition_explains_it(
            String finding, boolean isExcusedBySplit, String call, String entries) {
        String journal = "0 CALL x c " + call + ", " + entries;

        assertThat(check(CALM, journal)).singleElement().asString().contains(finding);
        assertThat(check(SPLIT, journal).isEmpty()).isEqualTo(isExcusedBySplit);
    }

    @ParameterizedTest
    @CsvSource({"MAP 9 0 a b c, abca", "MAP 9 0 a b, aba", "TAGGED 9 0 a, aa", "AFFINITY 9 0 a b c, aa"})
    void a_retry_may_return_to_a_failing_member_if_that_member_owns_the_key_or_all_others_have_been_tried(String call, String members) {
        String attempts = IntStream.range(0, members.length())
                .mapToObj(i -> "1 BEGUN %1$s t%2$d c 0 1, 1 DISK_FULL %1$s t%2$d, ".formatted(members.charAt(i), i))
                .collect(Collectors.joining());

        assertThat(check(CALM, "0 CALL x c " + call + ", " + attempts + "2 FAILED x c DiskFullException")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, a, 2, 2", "1, b, 2, 0", "5, a, 2, 0", "5, a, 9, 2"})
    void a_wasted_retry_is_tolerated_if_the_other_member_recently_failed_or_stalled_once(
            int slack, String rested, int second, int findings) {
        String journal = "0 CALL x c MAP 9 0 a b, 1 BEGUN a t c 0 1, 1 DISK_FULL a t, 2 BEGUN a u c 0 1, 2 DISK_FULL a u, "
                + second + " BEGUN a v c 0 1, 9 ENDED a v, 9 RETURNED x c";

        assertThat(check(CALM, journal, Duration.ofSeconds(slack), Set.of(rested))).hasSize(findings);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "SLOW_LINK"})
    void neither_a_paused_caller_nor_a_slow_link_excuses_a_failed_call(Fault.Kind kind) {
        var history = new History(0, List.of(new Fault(kind, "x", "x", 1_000, 21_000)));

        assertThat(check(history, "0 CALL x c MAP 9 0 a b c, 21 FAILED x c no member")).singleElement().asString().contains("without a reason");
    }

    @ParameterizedTest
    @CsvSource({"11, 0", "13, 2"})
    void rate_limit_violations_are_reported_even_if_another_member_was_killed(int starts, int findings) {
        var killed = new History(0, List.of(new Fault(Fault.Kind.KILL, "b", "b", 1_000, 3_000)));
        String journal = IntStream.range(0, starts)
                .mapToObj(i -> "2 BEGUN a t%1$d c %1$d 1, 2 ENDED a t%1$d, ".formatted(i))
                .collect(Collectors.joining("", "0 CALL x c RATED 99 0 a b, ", "3 RETURNED x c"));

        assertThat(check(killed, journal)).hasSize(findings).allMatch(finding -> finding.contains("rate limit"));
        assertThat(check(SPLIT, journal)).isEmpty();
    }
}
