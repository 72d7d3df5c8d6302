package dev.braid.cli.trace;

import dev.braid.Context;
import dev.braid.FanOut;
import java.util.Map;
import java.util.Optional;

/** A trace that records nothing. */
final class NoTrace implements Trace {

    @Override
    public boolean isEnabled() {
        return false;
    }

    @Override
    public FanOut observe(FanOut policy, String timeoutReason) {
        return policy;
    }

    @Override
    public Map<String, String> childVariables() {
        return Map.of();
    }

    @Override
    public void processEnded(EndedProcess process) {}

    @Override
    public Optional<String> runEnded(EndedRun run, Context until) {
        return Optional.empty();
    }
}
