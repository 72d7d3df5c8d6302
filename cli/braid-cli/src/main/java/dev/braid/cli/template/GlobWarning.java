package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Markers;
import dev.braid.cli.text.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Warns if an unexpanded glob next to a placeholder, as in <code>{}/*.txt</code>, would have matched files. Not thread-safe. */
final class GlobWarning {

    /**
     * After this many checks of a directory, only occasional jobs are checked. Listing a large directory for every job would take quadratic
     * time.
     */
    private static final int CHECKS_PER_DIRECTORY = 16;

    private static final int MAX_DIRECTORIES = 10_000;

    private final Map<String, Integer> visits = new HashMap<>();
    private boolean hasWarned;

    /** Returns the indexes of the words to check. */
    static IntStream candidates(MarkedCommand command) {
        var call = new ProgramCall(command.plainWords());
        return IntStream.range(1, call.has(Trait.OWN_GLOBS) ? 0 : call.words().size())
                .filter(i -> firstWildcard(call.words().get(i)) >= 0 && !call.words().get(i).contains("://"))
                .filter(i -> LiteralWarning.isOrdinaryArgument(command, call, i));
    }

    /**
     * Returns a warning if the word would match files as a glob, unless a warning has already been returned.
     *
     * @param directory the job's directory with a trailing slash; empty for the working directory
     */
    Optional<String> check(Word word, Job job, String directory) {
        if (hasWarned) {
            return Optional.empty();
        }
        String marked = Markers.join(word.texts());
        IntFunction<String> value =
                index -> word.placeholders().get(index).values(job, 1).stream().findFirst().map(Bytes::latin1).orElse("");
        String literal = Markers.replace(marked, value);
        String base = literal.startsWith("/") ? "" : directory;
        String prefix = base + Markers.replace(marked.substring(0, firstWildcard(marked)), value);
        hasWarned = shouldList(prefix.substring(0, prefix.lastIndexOf('/') + 1))
                && FileStatus.hasMatch(new Bytes(escape(base) + Markers.replace(marked, index -> escape(value.apply(index)))))
                && !FileStatus.exists(new Bytes(base + literal));
        return Optional.of(new Bytes(literal)).filter(_ -> hasWarned).map(glob -> glob + " would match files, but no shell expands the "
                + "glob; to expand it, quote the whole command, as in 'ls {}/*.txt'. If the text is meant literally, add -q");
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
        return text.replace("\\", "\\\\").replace("*", "\\*").replace("?", "\\?").replace("[", "\\[");
    }
}
