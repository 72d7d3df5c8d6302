package dev.braid.cli.cluster;

import dev.braid.Context;
import dev.braid.engine.RemoteFunction;

/** The task that runs a process on a member. Its argument and result are encoded by {@link ProcessCodec}. */
final class RemoteProcess implements RemoteFunction<byte[], byte[], RuntimeException> {

    private static final long serialVersionUID = 1;

    @Override
    public byte[] apply(byte[] bytes) throws InterruptedException {
        ProcessRequest request = ProcessCodec.readRequest(bytes);
        if (request.reservesSlot()) {
            throw ProcessHost.current().tryReserve(request) ? new SlotReservedException() : new MemberBusyException();
        }
        ProcessReply reply = ProcessHost.current().run(request);
        if (!request.command().isEmpty() && !Context.current().isCancelled()) {
            throwUnlessSucceeded(reply);
        }
        return ProcessCodec.write(reply);
    }

    private static void throwUnlessSucceeded(ProcessReply reply) {
        switch (reply) {
            case ProcessReply.Ended ended when ended.end().wasStopped() -> throw new JobFailedException("timed out", reply);
            case ProcessReply.Ended ended when ended.end().isSuccess() -> {}
            case ProcessReply.Ended ended when ended.end().leftBackgroundProcesses() ->
                    throw new JobFailedException("left background processes", reply);
            case ProcessReply.Ended ended -> throw new JobFailedException(ended.end().termination().describe(), reply);
            case ProcessReply.NotStarted(_, String message, _) -> throw new JobFailedException(message, reply);
            case ProcessReply.NotStored(String message) -> throw new JobFailedException(message, reply);
            case ProcessReply.Busy() -> throw new MemberBusyException();
            case ProcessReply.Interrupted() -> throw MemberBusyException.interrupted();
        }
    }
}
