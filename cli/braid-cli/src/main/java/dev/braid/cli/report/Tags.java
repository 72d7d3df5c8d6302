package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** Creates the tag that precedes each output line. Control characters from the input are escaped, so a tag cannot forge a line. */
public sealed interface Tags {

    /** Returns the tag followed by a tab, or an empty array if there is no tag. */
    byte[] of(Job job, int slot);

    /** No tag. */
    record None() implements Tags {

        @Override
        public byte[] of(Job job, int slot) {
            return new byte[0];
        }
    }

    /** Uses the job's input as the tag. */
    record WholeInput() implements Tags {

        @Override
        public byte[] of(Job job, int slot) {
            return withTab(job.content().printable());
        }
    }

    /** Uses {@code --tagstring} as the tag. Control characters in the option itself, such as color codes, are preserved. */
    record Text(Template template) implements Tags {

        @Override
        public byte[] of(Job job, int slot) {
            List<Bytes> arguments = job.arguments().stream().map(Bytes::printable).toList();
            return withTab(template.fillText(job.withArguments(arguments), slot));
        }
    }

    private static byte[] withTab(Bytes tag) {
        return new Bytes(tag.latin1() + "\t").toArray();
    }
}
