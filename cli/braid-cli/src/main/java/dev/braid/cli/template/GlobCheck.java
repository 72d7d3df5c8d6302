package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.script.Markers;
import dev.braid.cli.text.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Detects that a glob which no shell expands, such as <code>{}/*.txt</code>, would have matched files. Not thread-safe. */
final class GlobCheck {

    /**
     * A word that may be a glob.
     *
     * @param refusal why a job must not run if the glob matches; empty if the program may expand the glob itself
     */
    record Candidate(Word word, Optional<String> refusal) {}

    /**
     * After this many checks of a directory, only occasional jobs are checked. Listing a large directory for every job would take quadratic
     * time. There is no limit once a job has been refused, or for a {@code *} in the name of a file that gets written.
     */
    private static final int CHECKS_PER_DIRECTORY = 16;

    private static final int MAX_DIRECTORIES = 10_000;

    private final Map<String, Integer> visits = new HashMap<>();
    private final Consumer<String> warn;
    private boolean hasWarned;
    private boolean hasRefused;

    GlobCheck(Consumer<String> warn) {
        this.warn = warn;
    }

    static boolean mayBeGlob(String word) {
        return firstWildcard(word) >= 0 && !word.contains("://");
    }

    /**
     * Returns the candidate's refusal if it would match files as a glob, or an empty string. If it has no refusal, warns once instead.
     *
     * @param directory the job's directory with a trailing slash; empty for the working directory
     */
    String problem(Candidate candidate, Job job, String directory) {
        if (hasWarned && candidate.refusal().isEmpty()) {
            return "";
        }
        List<List<Bytes>> values = candidate.word().placeholders().stream().map(placeholder -> placeholder.values(job, 1)).toList();
        Optional<Bytes> glob = (values.isEmpty() ? List.of(values) : Expansion.rows(values).toList()).stream()
                .flatMap(row -> matchingGlob(candidate, index -> Bytes.join(row.get(index)).latin1(), directory).stream())
                .findFirst();
        if (glob.isEmpty()) {
            return "";
        }
        if (candidate.refusal().isPresent()) {
            hasRefused = true;
            return candidate.refusal().get();
        }
        hasWarned = true;
        warn.accept(glob.get() + " would match files, but no shell expands the glob; to expand it, quote the whole command, "
                + "as in 'ls {}/*.txt'. If the text is meant literally, add -q");
        return "";
    }

    private Optional<Bytes> matchingGlob(Candidate candidate, IntFunction<String> value, String directory) {
        String marked = Markers.join(candidate.word().texts());
        String literal = Markers.replace(marked, value);
        String base = literal.startsWith("/") ? "" : directory;
        String prefix = base + Markers.replace(marked.substring(0, firstWildcard(marked)), value);
        boolean isDue = (candidate.refusal().isPresent() && (hasRefused || marked.contains("*")))
                || shouldList(prefix.substring(0, prefix.lastIndexOf('/') + 1));
        boolean matches = isDue
                && FileStatus.hasMatch(new Bytes(escape(base) + Markers.replace(marked, index -> escape(value.apply(index)))))
                && !FileStatus.exists(new Bytes(base + literal));
        return matches ? Optional.of(new Bytes(literal)) : Optional.empty();
    }

    private boolean shouldList(String directory) {
        if (visits.size() == MAX_DIRECTORIES) {
            visits.clear();
        }
        int count = visits.merge(directory, 1, Integer::sum);
        return count <= CHECKS_PER_DIRECTORY || Integer.bitCount(count) == 1;
    }

    private static int firstWildcard(String word) {
        return IntStream.range(0, word.length()).filter(i -> "*?[".indexOf(word.charAt(i)) >= 0).findFirst().orElse(-1);
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("*", "\\*").replace("?", "\\?").replace("[", "\\[").replace("{", "\\{");
    }
}
