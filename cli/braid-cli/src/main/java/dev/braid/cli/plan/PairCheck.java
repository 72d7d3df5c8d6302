package dev.braid.cli.plan;

import dev.braid.cli.console.Console;
import dev.braid.cli.input.Header;
import dev.braid.cli.input.HeaderSource;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.PairedSource;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.plan.Sources.Origin;
import dev.braid.cli.process.PipeGuard;

/**
 * Reads paired lists once before the run, because a missing line shifts all later pairs, but shows only at the end. A pipe cannot be read
 * twice, so it is checked only by {@link PairedSource}, during the run.
 */
record PairCheck(Sources sources, Console console, PipeGuard pipes) {

    /** @throws InputException if a line has no partner, or a list cannot be read */
    void run() {
        for (int i = 1; i < sources.parts().size(); i++) {
            if (sources.parts().get(i).isPaired() && isRereadable(i - 1) && isRereadable(i)) {
                var pairs = new PairedSource(open(i - 1), open(i));
                try {
                    pairs.check();
                } finally {
                    pairs.close();
                }
            }
        }
    }

    private boolean isRereadable(int index) {
        return switch (sources.parts().get(index).origin()) {
            case Origin.Arguments _ -> true;
            case Origin.File(var name) -> FileStatus.hasContent(name);
            case Origin.StandardInput _ -> false;
        };
    }

    private JobSource open(int index) {
        Header header = index == 0 ? sources.header() : sources.header().withoutSkipping();
        JobSource lines = sources.parts().get(index).origin().open(console, pipes, sources.format(), header, _ -> {});
        return header.isPresent() ? new HeaderSource(lines) : lines;
    }
}
