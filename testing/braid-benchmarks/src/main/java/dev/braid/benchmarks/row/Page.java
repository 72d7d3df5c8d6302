package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Plan;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A page of results, whose comparisons are all measured in one run on one machine. Pages whose ratios vary between JVMs, or that need a
 * long warmup, have a plan of their own.
 */
public enum Page {
    PROTECTED_CALLS("protected-calls", Sections::protectedCalls, new Plan(5, 4, 3)),
    FAN_OUT("fan-out", Sections::fanOut),
    LATENCY("latency", Sections::latency, new Plan(4, 12, 13)),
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
    JDBC("jdbc", Sections::jdbc, new Plan(3, 2, 2)),
    SPRING("spring", Sections::spring);

    private final String id;
    @SuppressWarnings("ImmutableEnumChecker") // always a stateless method reference
    private final Function<Size, List<Section>> sections;
    @SuppressWarnings("ImmutableEnumChecker") // a record of integers
    private final Plan plan;

    Page(String id, Function<Size, List<Section>> sections) {
        this(id, sections, new Plan(1, 1, 3));
    }

    Page(String id, Function<Size, List<Section>> sections, Plan plan) {
        this.id = id;
        this.sections = sections;
        this.plan = plan;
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

    /** Returns how often this page's rows are measured, unless the command line says otherwise. */
    public Plan plan() {
        return plan;
    }

    /** Returns this page's sections in display order. */
    public List<Section> sections(Size size) {
        return sections.apply(size);
    }
}
