package dev.braid.cli.help;

import dev.braid.cli.option.OptionSpec;
import java.util.List;

/** A part of a {@link HelpPage}, independent of the output format. */
sealed interface Part {

    record Heading(String text) implements Part {}

    /** Prose that the formatter wraps to fit the line width. */
    record Paragraph(String text) implements Part {}

    /** Command lines, which are never wrapped. */
    record Examples(String lines) implements Part {}

    /** A list of options, placeholders or exit statuses. */
    record Definitions(List<Definition> entries) implements Part {

        static Definitions of(Definition... entries) {
            return new Definitions(List.of(entries));
        }

        static Definitions ofOptions(List<OptionSpec> options) {
            return new Definitions(options.stream().map(Definition::of).toList());
        }
    }

    /** A term, its explanation, and its other spellings. */
    record Definition(String term, String text, List<String> aliases) {

        Definition(String term, String text) {
            this(term, text, List.of());
        }

        static Definition of(OptionSpec option) {
            String label = option.value().label();
            String value = option.isValueOptional(option.name()) ? "[=" + label + "]" : " " + label;
            List<String> aliases =
                    option.aliases().stream().map(alias -> option.isValueOptional(alias) ? alias + "[=" + label + "]" : alias).toList();
            return new Definition((String.join(", ", option.names()) + value).strip(), option.description(), aliases);
        }
    }
}
