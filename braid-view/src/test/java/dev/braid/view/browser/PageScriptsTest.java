package dev.braid.view.browser;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the page's JavaScript unit tests, which are in {@code src/test/page}. */
@Tag("slow")
class PageScriptsTest {

    @Test
    void the_javascript_unit_tests_pass() throws Exception {
        List<String> command = new ArrayList<>(List.of(NodeTests.require("node"), "--test"));
        // List the files explicitly: Node 20 does not accept a glob, and later versions do not accept a directory.
        try (Stream<Path> files = Files.list(Path.of("src/test/page"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".test.js")).sorted().forEach(command::add);
        }

        NodeTests.run(Path.of("."), command, Map.of(), line -> {});
    }
}
