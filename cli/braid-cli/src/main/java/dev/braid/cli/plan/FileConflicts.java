package dev.braid.cli.plan;

import dev.braid.cli.cluster.SecretSetting;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.text.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Finds files that a run would overwrite though it needs them, before it opens any. */
public final class FileConflicts {

    /** The files so far, with what the run does with each. */
    private final Map<Bytes, String> files = new LinkedHashMap<>();

    private FileConflicts() {}

    /** @throws UsageException if two options name one file, or one names a file that lines or the secret are read from */
    public static void check(RunOptions options) throws UsageException {
        var conflicts = new FileConflicts();
        options.sources().files().forEach(file -> conflicts.files.put(file, "lines are read from it"));
        if (options.cluster().isPresent() && options.cluster().get().secret() instanceof SecretSetting.Present secret) {
            conflicts.files.put(secret.file(), "it holds the cluster secret");
        }
        conflicts.add("--joblog", options.records().log());
        conflicts.add("--report", options.views().report());
        conflicts.add("--trace", options.views().trace());
    }

    private void add(String option, Optional<Bytes> name) throws UsageException {
        if (name.isEmpty()) {
            return;
        }
        Bytes file = name.get();
        for (Map.Entry<Bytes, String> other : files.entrySet()) {
            if (FdFile.isSame(file, other.getKey())) {
                throw new UsageException(option + " " + file + ": " + other.getValue() + "; name another file");
            }
        }
        files.put(file, "it is that of " + option);
    }
}
