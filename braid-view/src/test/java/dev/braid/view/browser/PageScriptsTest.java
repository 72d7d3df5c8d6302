package dev.braid.view.browser;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests of the page's scripts, in {@code src/test/page}. */
@Tag("slow")
class PageScriptsTest {

    @Test
    void the_javascript_unit_tests_pass() throws Exception {
        List<String> command = new ArrayList<>(List.of(NodeTests.require("node"), "--test"));
        // Node 20 takes a directory and no pattern, and later versions the reverse. All take files.
        try (Stream<Path> files = Files.list(Path.of("src/test/page"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".test.js")).sorted().forEach(command::add);
        }

        NodeTests.run(Path.of("."), command, Map.of(), line -> {});
    }
}
