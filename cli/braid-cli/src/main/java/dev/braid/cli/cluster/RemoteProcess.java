package dev.braid.cli.cluster;

import dev.braid.engine.RemoteFunction;

/** Runs a process at the member that this is called at. Takes and returns the bytes of {@link ProcessCodec}. */
final class RemoteProcess implements RemoteFunction<byte[], byte[], RuntimeException> {

    private static final long serialVersionUID = 1;

    @Override
    public byte[] apply(byte[] request) throws InterruptedException {
        return ProcessCodec.write(ProcessHost.current().run(ProcessCodec.readRequest(request)));
    }
}
