package dev.braid.benchmarks.channel;

import dev.braid.benchmarks.peer.Braid;
import dev.braid.channel.Case;
import dev.braid.channel.Channel;
import dev.braid.channel.Select;

/** Creates pipes backed by Braid's channels. */
public final class BraidPipes implements PipeFactory<BraidPipes.BraidPipe> {

    @Override
    public String name() {
        return Braid.NAME;
    }

    @Override
    public BraidPipe newPipe(int capacity) {
        return new BraidPipe(capacity == 0 ? Channel.rendezvous() : Channel.buffered(capacity));
    }

    @Override
    public Receiver select(BraidPipe one, BraidPipe other) {
        Select<Integer, RuntimeException> select =
                Select.of(Case.receive(one.channel, element -> element), Case.receive(other.channel, element -> element));
        return select::select;
    }

    /** A pipe backed by a Braid channel. */
    record BraidPipe(Channel<Integer> channel) implements Pipe {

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
