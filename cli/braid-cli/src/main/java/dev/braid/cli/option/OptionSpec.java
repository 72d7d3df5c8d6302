package dev.braid.cli.option;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A row of an option table. The parsers, the help, the manual page and the completions all read these rows.
 *
 * @param names the spellings shown in the help and in completions, including dashes, with short options first
 * @param aliases further accepted spellings, which the help and the manual page list below the description
 * @param implicitValues maps each spelling whose value may be omitted to its default value
 * @param summary a phrase that can stand alone in a completion menu
 * @param description the summary followed by its details
 */
public record OptionSpec(
        List<String> names, List<String> aliases, ValueSpec value, Map<String, String> implicitValues, String summary, String description) {

    /** Creates an option that takes no value. {@code names} is a space-separated list. */
    static OptionSpec flag(String names, String summary) {
        return option(names, ValueSpec.NONE, summary);
    }

    /** Creates an option that takes a value. {@code names} is a space-separated list. */
    static OptionSpec option(String names, ValueSpec value, String summary) {
        return new OptionSpec(List.of(names.split(" ", -1)), List.of(), value, Map.of(), summary, summary);
    }

    OptionSpec withDetails(String details) {
        return new OptionSpec(names, aliases, value, implicitValues, summary, String.join("; ", summary, details));
    }

    OptionSpec withAliases(String... spellings) {
        return new OptionSpec(names, List.of(spellings), value, implicitValues, summary, description);
    }

    OptionSpec withImplicitValue(String spelling, String implicit) {
        return new OptionSpec(names, aliases, value, Map.of(spelling, implicit), summary, description);
    }

    /** Returns the names, then the aliases. */
    public Stream<String> spellings() {
        return Stream.concat(names.stream(), aliases.stream());
    }

    boolean isSpelled(String spelling) {
        return names.contains(spelling) || aliases.contains(spelling);
    }

    /** Returns the name that error messages use. */
    public String name() {
        return names.getFirst();
    }

    public boolean takesValue() {
        return value.kind() != ValueSpec.Kind.NONE;
    }

    /** Returns whether the value may be omitted. An optional value must follow an equals sign, unless it is one of the choices. */
    public boolean isValueOptional(String spelling) {
        return implicitValues.containsKey(spelling);
    }

    /** Returns the option with a valid value, such as {@code -j 8}. */
    public String example() {
        return name() + (isValueOptional(name()) ? "=" : " ") + value.example();
    }
}
