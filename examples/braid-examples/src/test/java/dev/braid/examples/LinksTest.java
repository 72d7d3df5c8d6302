package dev.braid.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every relative link in the documentation points to an existing file, and every anchor to an existing heading. */
class LinksTest {

    private static final Pattern CODE = Pattern.compile("^ *```.*?^ *```$|^    .*?$|`[^`\n]+`", Pattern.MULTILINE | Pattern.DOTALL);

    /** Matches {@code [text](target)} and {@code [text]: target}. */
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)|^\\[[^]]+]: (\\S+)", Pattern.MULTILINE);

    private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);

    static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(Manual.pages());
        for (String directory : List.of(
                ".", "cli/braid-cli/results", "testing/braid-benchmarks/results", "testing/braid-clients", "testing/braid-verification")) {
            try (Stream<Path> files = Files.list(Manual.ROOT.resolve(directory))) {
                files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
            }
        }
        return pages;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void a_page_has_no_broken_relative_links(Path page) throws IOException {
        List<String> links = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll("code"))
                .results()
                .map(link -> link.group(1) == null ? link.group(2) : link.group(1))
                .filter(link -> !link.matches("[a-z]+:.*"))
                .toList();

        assertThat(links).allSatisfy(link -> {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            assertThat(target).exists();
            if (parts.length == 2) {
                assertThat(anchors(target)).contains(parts[1]);
            }
        });
    }

    /** Returns the anchors that GitHub generates for a page's headings. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        String text = Pattern.compile("^```.*?^```$", Pattern.MULTILINE | Pattern.DOTALL).matcher(Files.readString(page)).replaceAll("");
        HEADING.matcher(text).results().forEach(heading -> {
            String first = heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
            String anchor = first;
            for (int copy = 1; !anchors.add(anchor); copy++) {
                anchor = first + "-" + copy;
            }
        });
        return anchors;
    }
}
