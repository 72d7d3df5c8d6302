package dev.braid.cli.report;

import dev.braid.cli.input.InputChecksum;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.template.JobCommand;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the jobs of a resumed run that has one line per job. A line keeps the number that an earlier run gave it, even if that job did
 * not finish, so that it replaces its own partial files. A new line gets an unused number. Not thread-safe.
 */
public final class JobNumbers {

    private final EarlierRun earlier;
    private final JobCommand command;
    private final ChecksumIndex index;
    private final LoggedCommands commands;
    private final long highestEarlier;

    /** The highest number that this run or an earlier one has used. */
    private long highest;

    public JobNumbers(EarlierRun earlier, JobCommand command) {
        this.earlier = earlier;
        this.command = command;
        this.index = new ChecksumIndex(earlier.checksums());
        this.commands = earlier.commands();
        this.highestEarlier = earlier.highestNumber();
        this.highest = highestEarlier;
    }

    /**
     * Returns the job with its number, or null for an empty row that no earlier run has logged.
     *
     * @throws InputException if the job would be skipped in place of another, because the log has no checksums
     */
    public @Nullable Job assign(Job job) {
        long position = job.position();
        boolean isByPosition = earlier.lacksChecksum(position);
        if (job.isEmptyRow()) {
            return isByPosition ? job : null;
        }
        if (isByPosition && commands.isFor(job, command.formFor(job, 1))) {
            return job;
        }
        long claimed = index.claim(InputChecksum.of(job.arguments()));
        if (claimed != 0) {
            return job.withNumber(claimed);
        }
        if (earlier.isDone(position) && isByPosition) {
            throw new InputException("cannot resume: " + job.toShortString() + " is not the input of job " + position + " in the job log ("
                    + commands.excerpt(position) + "), and a log without checksums is matched by line number; restore the earlier input "
                    + "and command, and add new lines at the end, or start a new job log");
        }
        // A failed job without a checksum is rerun under its number, even if its line has been repaired.
        boolean isFree = isByPosition || position > highest || (position <= highestEarlier && !earlier.isUsed(position));
        long number = isFree ? position : highest + 1;
        highest = Math.max(highest, number);
        return job.withNumber(number);
    }
}
