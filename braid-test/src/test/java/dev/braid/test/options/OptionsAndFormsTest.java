package dev.braid.test.options;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies the table of options and forms in {@code reference.md}. For each cell, a test runs the form with and without the option and
 * compares the recorded events.
 */
class OptionsAndFormsTest {

    private enum Effect {
        APPLIES,
        NONE,
        REJECTED
    }

    private record Cell(String option, String form) {}

    private static final Map<String, Effect> MARKS = Map.of("✓", Effect.APPLIES, "–", Effect.NONE, "✗", Effect.REJECTED);
    private static final Pattern NAME = Pattern.compile("`([\\w.]+)`");
    private static final Map<Cell, Effect> TABLE = readTable();

    /** The methods of {@code FanOut} that are neither options nor forms. */
    private static final Set<String> QUERIES = Set.of("running", "joinRuns", "keyed", "unstarted");

    /** An option that needs no scenario, because it is shorthand for {@code forComputing} plus a machine-dependent {@code limit}. */
    private static final String SHORTHAND = "perCore";

    /** The options that have no effect on {@code forEachOnCaller}, as noted in the text above the table. */
    private static final Set<String> NOT_FOR_THE_CALLER = Set.of("forComputing", "withCleanUpTime", "withGrace");

    private static Map<Cell, Effect> readTable() {
        List<List<String>> rows;
        try (Stream<String> lines = Files.lines(Path.of("..", "docs", "reference.md"))) {
            rows = lines.dropWhile(line -> !line.startsWith("| Option | `map`"))
                    .takeWhile(line -> line.startsWith("|"))
                    .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<Cell, Effect> table = new HashMap<>();
        List<String> header = rows.getFirst();
        for (List<String> row : rows.subList(2, rows.size())) {
            for (int column = 1; column < header.size(); column++) {
                for (String option : names(row.getFirst())) {
                    for (String form : names(header.get(column))) {
                        table.put(new Cell(option, form), Objects.requireNonNull(MARKS.get(row.get(column)), row.toString()));
                    }
                }
            }
        }
        return table;
    }

    private static List<String> names(String text) {
        return NAME.matcher(text).results().map(found -> found.group(1)).toList();
    }

    private static Set<String> methodsOfFanOut(Predicate<Method> which) {
        return Stream.of(FanOut.class.getMethods()).filter(which).map(Method::getName).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void every_option_has_a_table_row_and_a_scenario() {
        Set<String> options = methodsOfFanOut(method -> method.getReturnType() == FanOut.class);

        assertThat(TABLE.keySet()).extracting(Cell::option).hasSameElementsAs(options);
        assertThat(Stream.concat(OptionScenario.ALL.stream().map(OptionScenario::option), Stream.of(SHORTHAND))).hasSameElementsAs(options);
    }

    @Test
    void every_form_has_a_table_column_and_a_test_driver() {
        Set<String> forms = methodsOfFanOut(method -> method.getReturnType() != FanOut.class && !QUERIES.contains(method.getName()));
        forms.addAll(List.of("under", "forEachOnCaller", "parallel", "Pipeline.forEach"));

        assertThat(TABLE.keySet()).extracting(Cell::form).hasSameElementsAs(forms);
        assertThat(Form.ALL).extracting(Form::name).hasSameElementsAs(forms);
    }

    static Stream<Arguments> cells() {
        return OptionScenario.ALL.stream()
                .map(OptionScenario::option)
                .distinct()
                .flatMap(option -> Form.ALL.stream().map(form -> Arguments.of(option, form)));
    }

    @ParameterizedTest(name = "{0} in {1}")
    @MethodSource("cells")
    void an_option_has_the_effect_that_the_table_shows(String option, Form form) throws Exception {
        boolean hasNothingToDiscard = option.endsWith("Discarded") && Set.of("forEach", "run", "Pipeline.forEach").contains(form.name());
        boolean sparesCaller = form.name().equals("forEachOnCaller") && NOT_FOR_THE_CALLER.contains(option);
        boolean continuesAnyway = form.name().equals("race") && option.equals("drainingOnFailure");
        Effect expected = hasNothingToDiscard || sparesCaller || continuesAnyway ? Effect.NONE : TABLE.get(new Cell(option, form.name()));

        Set<String> without = Set.of();
        Set<String> with = Set.of();
        Effect observed = Effect.NONE;
        for (OptionScenario probe : OptionScenario.ALL) {
            if (probe.option().equals(option) && observed == Effect.NONE) {
                without = Trial.run(form, probe, probe::base);
                with = Trial.run(form, probe, () -> probe.setOption().apply(probe.base()));
                observed = effect(without, with);
            }
        }

        assertThat(observed).as("without the option: %s%nwith it: %s", without, with).isEqualTo(expected);
    }

    private static Effect effect(Set<String> without, Set<String> with) {
        if (with.stream().anyMatch(note -> note.matches("threw (ClassCast|Engine|IllegalArgument|IllegalState)Exception at 0"))) {
            return Effect.REJECTED;
        }
        return with.equals(without) ? Effect.NONE : Effect.APPLIES;
    }
}
