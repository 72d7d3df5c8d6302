package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** The tag before each line of an output. Control characters that come from the input are escaped, so a tag cannot forge a line. */
public sealed interface Tags {

    /** Returns the tag and its tab; empty for no tag. */
    byte[] of(Job job, int slot);

    /** No tag. */
    record None() implements Tags {

        @Override
        public byte[] of(Job job, int slot) {
            return new byte[0];
        }
    }

    /** The input line. */
    record WholeLine() implements Tags {

        @Override
        public byte[] of(Job job, int slot) {
            return withTab(job.content().printable());
        }
    }

    /** The text of {@code --tagstring}. Its own control characters, such as colors, are kept. */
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
