package dev.braid.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the manual uses the terms that new users search for. */
class ManualSearchTest {

    private static final Pattern HEADING = Pattern.compile("^#+ ", Pattern.MULTILINE);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            How do I rate-limit by tokens?       | tokens            | recipes.md                   | .weighing(
            Is it at-least-once?                 | at-least-once     | cluster.md                   | idempotent
            What happens under overload?         | overload          | guide.md                     | withMaxWaiting
            Is there a circuit breaker?          | circuit breaker   | recipes.md                   | BreakerDecorator
            Does backoff have jitter?            | jitter            | policies.md                  | exponential backoff
            How do I honor Retry-After?          | Retry-After       | recipes.md                   | .delayFrom(
            Can nested calls deadlock?           | deadlock          | policies.md                  | enclosing task
            How do I show progress?              | progress          | observability/visualizing.md | Progress.
            How do I shut down gracefully?       | graceful          | spring.md                    | SIGTERM
            How do I keep a lease alive?         | heartbeat         | recipes.md                   | scope.cancel(
            How do I keep Kafka's order per key? | Kafka             | pipelines.md                 | withLimitPer(
            How do checked exceptions propagate? | checked exception | reference.md                 | throws X
            """)
    void searching_for_the_obvious_term_finds_the_section_with_the_answer(String question, String term, String page, String answer)
            throws IOException {
        List<String> sections = HEADING.splitAsStream(Files.readString(Path.of("../../docs", page))).toList();

        assertThat(sections).as(question).anySatisfy(section -> assertThat(section).containsIgnoringCase(term).contains(answer));
    }
}
