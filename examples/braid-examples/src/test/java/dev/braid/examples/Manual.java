package dev.braid.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the manual's pages and code, so that a new page is tested without being listed anywhere. */
final class Manual {

    /** The root of the checkout. */
    static final Path ROOT = Path.of("../..");

    private Manual() {}

    /** Returns all pages in {@code docs}. */
    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
        }
    }

    /** Returns the Java blocks of all pages. */
    static List<Snippet> snippets() throws IOException {
        List<Snippet> snippets = new ArrayList<>();
        for (Path page : pages()) {
            snippets.addAll(Snippet.of(page));
        }
        return snippets;
    }
}
