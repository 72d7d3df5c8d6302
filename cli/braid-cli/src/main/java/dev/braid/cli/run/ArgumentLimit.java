package dev.braid.cli.run;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.Environment;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.PackedList;

/**
 * Limits the size of a job's command line.
 *
 * @param textBytes the maximum size of the arguments, including their terminators
 * @param systemBytes the maximum size as Linux measures it, which also includes a pointer per argument
 */
record ArgumentLimit(long textBytes, long systemBytes) {

    /** The default limit of {@code xargs}. It is also Linux's limit for a single argument, such as a script. */
    private static final long USUAL_TEXT_BYTES = 128L << 10;

    /** Leaves room for the variables that Braid adds, and for the path and interpreter of the program. */
    private static final long HEADROOM_BYTES = 8L << 10;

    /** The limits of cluster members are unknown, so assume half of the Linux default. */
    private static final long CLUSTER_BYTES = 1L << 20;

    /**
     * A safety factor for scripts. A script exports its inputs, so each program that it calls receives them once in the environment and
     * possibly several more times as arguments.
     */
    private static final int SCRIPT_COPIES = 4;

    static ArgumentLimit of(JobCommand.Location location) {
        long space = location == JobCommand.Location.LOCAL ? Environment.argumentSpace() - HEADROOM_BYTES : CLUSTER_BYTES;
        return new ArgumentLimit(USUAL_TEXT_BYTES, Math.max(1, space));
    }

    /** Returns a limit that enforces only what the system requires. */
    ArgumentLimit relaxed() {
        return new ArgumentLimit(systemBytes, systemBytes);
    }

    ArgumentLimit atMost(long bytes) {
        return new ArgumentLimit(Math.min(textBytes, bytes), systemBytes);
    }

    /** Returns the fraction of the limit that a job uses. A value above 1 means that the job does not fit. */
    double usage(CommandForm form, Job job) {
        PackedList arguments = PackedList.of(form.fill(job, 1));
        long text = arguments.joined().latin1().length() + 1L;
        long system = (text + (long) Long.BYTES * arguments.size()) * (form instanceof Template ? 1 : SCRIPT_COPIES);
        return Math.max((double) text / textBytes, (double) system / systemBytes);
    }
}
