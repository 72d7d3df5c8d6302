package dev.braid.cli.output;

import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.text.Bytes;
import java.util.regex.Pattern;

/**
 * The files that a run creates, replaces or deletes for its jobs.
 *
 * @param paths matches the paths of the files, relative to {@code directory}
 */
public record JobFiles(Bytes directory, Pattern paths) {

    /** Returns the files that {@code --results} writes. */
    public static JobFiles results(Bytes directory) {
        return new JobFiles(directory, Pattern.compile("\\d+/std(out|err)"));
    }

    /** Returns the files next to a job log that hold output that has not been printed yet. */
    public static JobFiles waiting(Bytes log) {
        return new JobFiles(new Bytes(log.latin1() + ".waiting"), Pattern.compile("\\d+\\.(out|err)"));
    }

    /** Returns whether a path refers to one of these files, even if the file does not exist. */
    public boolean contains(Bytes name) {
        String prefix = FileIdentity.resolve(directory).latin1() + "/";
        String path = FileIdentity.resolve(name).latin1();
        return path.startsWith(prefix) && paths.matcher(path.substring(prefix.length())).matches();
    }

    /** Like {@link #contains}, but needs no system call for most arguments. It does not recognize links. */
    public boolean isMatchedBy(Bytes argument) {
        return paths.matcher(argument.latin1()).find() && contains(argument);
    }

    /** Returns whether an argument refers to one of these files, and the file has content. */
    public boolean isNamedBy(Bytes argument) {
        return isMatchedBy(argument) && FileStatus.hasContent(argument);
    }
}
