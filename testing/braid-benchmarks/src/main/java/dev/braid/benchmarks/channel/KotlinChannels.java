package dev.braid.benchmarks.channel;

/** Transfers elements between coroutines through Kotlin's channels. */
public final class KotlinChannels implements Transport {

    @Override
    public String name() {
        return "Kotlin Channel";
    }

    @Override
    public long transfer(Topology topology) {
        return switch (topology) {
            case Topology.ManyToMany manyToMany ->
                CoroutineChannels.manyToMany(
                        manyToMany.capacity(), manyToMany.senders(), manyToMany.receivers(), manyToMany.elements());
            case Topology.TwoWaySelect select -> CoroutineChannels.selectOfTwo(select.capacity(), select.elements());
            case Topology.Chain chain -> CoroutineChannels.chain(chain.capacity(), chain.stages(), chain.elements());
        };
    }
}
