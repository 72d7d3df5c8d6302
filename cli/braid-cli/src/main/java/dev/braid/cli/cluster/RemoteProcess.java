package dev.braid.cli.cluster;

import dev.braid.Context;
import dev.braid.engine.RemoteFunction;
import java.util.Optional;

/** Runs a process at the member that this is called at. Takes and returns the bytes of {@link ProcessCodec}. */
final class RemoteProcess implements RemoteFunction<byte[], byte[], RuntimeException> {

    private static final long serialVersionUID = 1;

    @Override
    public byte[] apply(byte[] bytes) throws InterruptedException {
        ProcessRequest request = ProcessCodec.readRequest(bytes);
        ProcessReply reply = ProcessHost.current().run(request);
        if (request.failures() == ProcessRequest.Failures.THROWN && !Context.current().isCancelled()) {
            Optional<String> failure = failureOf(reply);
            if (failure.isPresent()) {
                throw new JobFailedException(failure.get(), reply);
            }
        }
        return ProcessCodec.write(reply);
    }

    private static Optional<String> failureOf(ProcessReply reply) {
        return switch (reply) {
            case ProcessReply.Ended ended when ended.end().wasStopped() -> Optional.of("timed out");
            case ProcessReply.Ended ended when ended.end().termination().isSuccess() -> Optional.empty();
            case ProcessReply.Ended ended -> Optional.of(ended.end().termination().describe());
            case ProcessReply.NotStarted(_, String message) -> Optional.of(message);
            case ProcessReply.NotStored(String message) -> Optional.of(message);
            case ProcessReply.Busy() -> Optional.empty();
        };
    }
}
