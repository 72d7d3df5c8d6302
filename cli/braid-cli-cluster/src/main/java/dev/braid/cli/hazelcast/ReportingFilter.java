package dev.braid.cli.hazelcast;

import com.hazelcast.config.ClassFilter;
import java.util.function.Consumer;

/** Accepts the same classes as another filter, and reports those that it rejects. */
final class ReportingFilter extends ClassFilter {

    private final ClassFilter accepted;
    private final Consumer<String> onRejected;

    /** @param onRejected receives the name of each rejected class, which is untrusted input */
    ReportingFilter(ClassFilter accepted, Consumer<String> onRejected) {
        super(accepted); // copies its lists, because Hazelcast ignores a filter whose own lists are empty
        this.accepted = accepted;
        this.onRejected = onRejected;
    }

    @Override
    public boolean isListed(String name) {
        if (accepted.isListed(name)) {
            return true;
        }
        onRejected.accept(name);
        return false;
    }
}
