package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.Environment;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the file that every job would replace, as in {@code tar czf all.tgz}. */
final class SharedOutputCheck {

    /** In a job, these names refer to a pipe, even if Braid's own output is redirected to a file. */
    private static final Pattern STANDARD_STREAM = Pattern.compile("-|/dev/std(?:out|err)|/(?:dev|proc/self)/fd/[12]");

    /** The commands that may accompany the writer in a script. Any other could save the file. */
    private static final Set<String> BYSTANDERS =
            Set.of("bzip2", "cat", "echo", "find", "gzip", "ls", "mkdir", "pigz", "printf", "rm", "rmdir", "set", "true", "xz", "zstd");

    /** Matches a variable, unless Braid gives it a new value for each job. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?+(?!BRAID_|PARALLEL_)(\\w+)}?");

    private SharedOutputCheck() {}

    static Optional<Bytes> find(MarkedCommand command, Job job) {
        return sharedFile(command, command.outline())
                .filter(_ -> job.isBlock() || command.appendsInput() || varies(command, command.words().stream()))
                .map(command::typed);
    }

    private static Optional<String> sharedFile(MarkedCommand command, Outline outline) {
        List<ProgramCall> writers = outline.calls().stream()
                .filter(call -> outline.calls().size() == 1 || !isBystander(call))
                .toList();
        if (writers.size() != 1) {
            return Optional.empty();
        }
        ProgramCall call = writers.getFirst();
        // Placeholders in a wrapper matter too. With env -C {}, the same name refers to a different file in each job.
        if (varies(command, call.words().stream().takeWhile(word -> !word.endsWith(call.program())))) {
            return Optional.empty();
        }
        Optional<String> file = call.profile().has(Trait.SHELL) && outline.calls().size() == 1
                ? call.words(Role.CODE).stream().findFirst().flatMap(code -> sharedFile(command, Outline.ofScript(code)))
                : call.replacedFile().filter(name -> !STANDARD_STREAM.matcher(name).matches()).or(() -> redirectedArchive(call, outline));
        return file.filter(name -> !STANDARD_STREAM.matcher(name).matches() && !varies(command, Stream.of(name)))
                .map(name -> outline.script().isEmpty() ? name : expand(name, outline.script()))
                .filter(name -> outline.script().isEmpty() || isOnlyWritten(name, outline.script()));
    }

    private static boolean isBystander(ProgramCall call) {
        boolean isFixedCd = call.program().equals("cd") && call.words().stream().allMatch(word -> word.matches("[\\w ./~-]+"));
        return isFixedCd || BYSTANDERS.contains(call.program());
    }

    /** Expands the environment variables that the script only reads. */
    private static String expand(String file, String script) {
        return VARIABLE.matcher(file).replaceAll(variable -> {
            String value = Environment.get(variable.group(1)).latin1();
            boolean isAssigned = Pattern.compile("(?<![\\w${])" + variable.group(1) + "\\b").matcher(script).find();
            return Matcher.quoteReplacement(value.isEmpty() || isAssigned ? variable.group() : value);
        });
    }

    /** Returns the file in <code>tar c {} | gzip > all.tgz</code>. */
    private static Optional<String> redirectedArchive(ProgramCall call, Outline outline) {
        List<String> files = outline.redirectedOutputs();
        return call.createsArchive() && files.size() == 1 ? Optional.of(files.getFirst()) : Optional.empty();
    }

    /** Returns whether every run of the script writes this very file, and has no further use for it. */
    private static boolean isOnlyWritten(String file, String script) {
        String name = Pattern.quote(file.substring(file.lastIndexOf('/') + 1));
        return !Pattern.compile("[$*?\\[]").matcher(file).find()
                && !Pattern.compile("\\b(?:case|if)\\s|(?s:" + name + ".*[*?])").matcher(script).find()
                && Pattern.compile(name + "(?![\\w.-])").matcher(script).results().count() == 1;
    }

    private static boolean varies(MarkedCommand command, Stream<String> words) {
        return words.flatMapToInt(Markers::indexesIn).anyMatch(index -> !command.isLeftover(index));
    }
}
