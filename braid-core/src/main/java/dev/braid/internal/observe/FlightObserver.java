package dev.braid.internal.observe;

import dev.braid.Observer;
import dev.braid.internal.flight.Flight;
import dev.braid.internal.flight.RunEvent;
import dev.braid.internal.text.SafeText;

/** Records runs as Flight Recorder events. Use this class only if {@link Flight} reports that runs are being recorded. */
public final class FlightObserver implements Observer {

    @Override
    public OfRun observe(Run run) {
        return new RecordedRun(run, RunEvent.start());
    }

    @Override
    public String toString() {
        return "Flight Recorder";
    }

    private record RecordedRun(Run run, RunEvent event) implements OfRun {

        @Override
        public void ended(Summary summary) {
            if (event.finish()) {
                event.record(
                        run.id(),
                        run.name(),
                        run.limit().orElse(-1),
                        summary.succeeded(),
                        summary.failed(),
                        summary.cancelled(),
                        summary.notStarted().orElse(-1),
                        summary.cause().map(SafeText::of).orElse(null));
            }
        }
    }
}
