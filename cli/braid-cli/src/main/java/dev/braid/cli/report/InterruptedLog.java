package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.output.JobFiles;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Preserves the job log of a run that did not finish, when a new run is about to replace it. */
public final class InterruptedLog {

    private InterruptedLog() {}

    /**
     * Saves the log as {@code FILE.1}, {@code FILE.2} and so on, with its checksums and unprinted output, unless its run is known to have
     * finished. The log is copied, so that the original keeps its lock and its links.
     *
     * @param checksums empty if no file can be created beside the log, in which case no copy can be either
     * @return the name of the copy, if one was made
     */
    public static Optional<Bytes> moveAside(Bytes log, long size, Optional<ChecksumFile> checksums, WaitingOutputs waiting)
            throws IOException {
        if (!waiting.hasLeftovers() && (isBlank(log) || checksums.isEmpty() || checksums.get().isComplete(size))) {
            return Optional.empty();
        }
        Bytes copy = unusedName(log);
        FdFile.copy(log, copy);
        if (checksums.isPresent()) {
            FdFile.copy(checksums.get().name(), ChecksumFile.nameFor(copy));
        }
        if (waiting.hasLeftovers()) {
            FdFile.move(JobFiles.waiting(log).directory(), JobFiles.waiting(copy).directory());
        }
        return Optional.of(copy);
    }

    private static boolean isBlank(Bytes log) throws IOException {
        try (FdInput in = FdInput.open(log)) {
            return (JobLog.HEADER + "\n").startsWith(in.readAt(0, JobLog.HEADER.length() + 2).latin1());
        }
    }

    private static Bytes unusedName(Bytes log) {
        for (int i = 1; ; i++) {
            var name = new Bytes(log.latin1() + "." + i);
            if (List.of(name, ChecksumFile.nameFor(name), JobFiles.waiting(name).directory()).stream().noneMatch(FileStatus::exists)) {
                return name;
            }
        }
    }
}
