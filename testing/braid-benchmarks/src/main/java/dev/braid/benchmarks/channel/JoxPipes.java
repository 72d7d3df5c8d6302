package dev.braid.benchmarks.channel;

import com.softwaremill.jox.Channel;
import com.softwaremill.jox.Select;

/** Creates pipes backed by Jox, which implements Go-style channels for virtual threads using Kotlin's algorithm. */
public final class JoxPipes implements PipeFactory<JoxPipes.JoxPipe> {

    /** The name shown in result tables. */
    public static final String NAME = "Jox";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public JoxPipe newPipe(int capacity) {
        return new JoxPipe(capacity == 0 ? Channel.newRendezvousChannel() : Channel.newBufferedChannel(capacity));
    }

    @Override
    public Receiver select(JoxPipe one, JoxPipe other) {
        return () -> Select.select(one.channel.receiveClause(), other.channel.receiveClause());
    }

    /** A pipe backed by a Jox channel. */
    record JoxPipe(Channel<Integer> channel) implements Pipe {

        @Override
        public void send(Integer element) throws InterruptedException {
            channel.send(element);
        }

        @Override
        public Integer receive() throws InterruptedException {
            return channel.receive();
        }
    }
}
