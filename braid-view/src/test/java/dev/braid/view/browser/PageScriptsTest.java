package dev.braid.view.browser;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the page's JavaScript unit tests, which are in {@code src/test/page}. */
@Tag("slow")
class PageScriptsTest {

    @Test
    void the_javascript_unit_tests_pass() throws Exception {
        List<String> command = List.of(NodeTests.require("node"), "--test", "src/test/page/*.test.js");

        NodeTests.run(Path.of("."), command, Map.of(), line -> {});
    }
}
