package dev.braid.spring.actuate;

import dev.braid.FanOut;
import dev.braid.observe.Diagnosis;
import java.util.List;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** Lists the runs in progress, with the stack trace of each running task, as JSON or as text that resembles a thread dump. */
@Endpoint(id = "fanout")
final class FanOutEndpoint {

    /**
     * The runs in progress.
     *
     * @param runs the runs, oldest first
     */
    record Runs(List<RunView> runs) implements OperationResponseBody {}

    @ReadOperation
    public Runs runs() {
        return new Runs(FanOut.running().stream().map(RunView::of).toList());
    }

    @ReadOperation(produces = "text/plain;charset=UTF-8")
    public String dump() {
        return Diagnosis.runs().dump();
    }
}
