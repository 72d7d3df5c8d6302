package dev.braid.cli.output;

import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.text.Bytes;
import java.util.regex.Pattern;

/**
 * The files that a run creates, replaces or deletes for its jobs.
 *
 * @param paths matches their paths relative to the directory
 */
public record JobFiles(Bytes directory, Pattern paths) {

    /** Returns the files of {@code --results}. */
    public static JobFiles results(Bytes directory) {
        return new JobFiles(directory, Pattern.compile("\\d+/std(out|err)"));
    }

    /** Returns the waiting outputs of a job log. */
    public static JobFiles waiting(Bytes log) {
        return new JobFiles(new Bytes(log.latin1() + ".waiting"), Pattern.compile("\\d+\\.(out|err)"));
    }

    /** Returns whether a name leads to one of the files, which does not have to exist. */
    public boolean contains(Bytes name) {
        String prefix = FileIdentity.resolve(directory).latin1() + "/";
        String path = FileIdentity.resolve(name).latin1();
        return path.startsWith(prefix) && paths.matcher(path.substring(prefix.length())).matches();
    }

    /** Returns whether an argument is the path of an existing one of the files. Most arguments need no system call. */
    public boolean isNamedBy(Bytes argument) {
        return paths.matcher(argument.latin1()).find() && contains(argument) && FileStatus.hasContent(argument);
    }
}
