package dev.braid.benchmarks.row;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A page of results, whose comparisons are all measured in one run on one machine. */
public enum Page {
    PROTECTED_CALLS("protected-calls", Sections::protectedCalls),
    FAN_OUT("fan-out", Sections::fanOut),
    LATENCY("latency", Sections::latency),
    FAILURES("failures", Sections::failures),
    OVERHEAD("overhead", Sections::overhead),
    CHANNELS("channels", Sections::channels),
    PIPELINES("pipelines", Sections::pipelines),
    STREAMING("streaming", Sections::streaming),
    CALLERS("callers", Sections::callers),
    TELEMETRY("telemetry", Sections::telemetry),
    EXECUTORS("executors", Sections::executors),
    PERMITS("permits", Sections::permits),
    LIMITS("limits", Sections::limits),
    CLUSTERS("clusters", Sections::clusters),
    MEMBERS("members", Sections::members),
    JDBC("jdbc", Sections::jdbc),
    SPRING("spring", Sections::spring);

    private final String id;
    @SuppressWarnings("ImmutableEnumChecker") // always a stateless method reference
    private final Function<Size, List<Section>> sections;

    Page(String id, Function<Size, List<Section>> sections) {
        this.id = id;
        this.sections = sections;
    }

    /**
     * Returns the page with the given id.
     *
     * @throws IllegalArgumentException if there is no such page
     */
    public static Page withId(String id) {
        return Arrays.stream(values())
                .filter(page -> page.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no page is called " + id + "; there are " + ids()));
    }

    /** Returns a comma-separated list of all page IDs, for use in messages. */
    public static String ids() {
        return Arrays.stream(values()).map(Page::id).collect(Collectors.joining(", "));
    }

    /** Returns the name that selects this page on the command line. */
    public String id() {
        return id;
    }

    /** Returns the name of this page's file in the results directory. */
    public String file() {
        return id + ".md";
    }

    /** Returns this page's sections in display order. */
    public List<Section> sections(Size size) {
        return sections.apply(size);
    }
}
