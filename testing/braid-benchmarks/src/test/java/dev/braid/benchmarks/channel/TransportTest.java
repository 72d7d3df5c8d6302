package dev.braid.benchmarks.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks every transport on every topology that it supports. */
class TransportTest {

    private static final List<Topology> RENDEZVOUS = List.of(
            new Topology.ManyToMany(0, 1, 1, 1_000),
            new Topology.ManyToMany(0, 4, 1, 1_000),
            new Topology.ManyToMany(0, 1, 4, 1_000),
            new Topology.ManyToMany(0, 4, 4, 1_000),
            new Topology.Chain(0, 10, 100));
    private static final List<Topology> BUFFERED = List.of(
            new Topology.ManyToMany(16, 1, 1, 1_000),
            new Topology.ManyToMany(16, 4, 4, 1_000),
            new Topology.ManyToMany(1_024, 4, 1, 1_000),
            new Topology.Chain(16, 10, 100));
    private static final List<Topology> SELECTS = List.of(new Topology.TwoWaySelect(0, 1_000), new Topology.TwoWaySelect(16, 1_000));

    @ParameterizedTest
    @MethodSource("cases")
    void all_sent_elements_are_received(Transport transport, Topology topology) throws Exception {
        assertThat(transport.transfer(topology)).isEqualTo(topology.sum());
    }

    @ParameterizedTest
    @MethodSource("queues")
    void queues_do_not_support_select(PipeFactory<?> queues) {
        assertThatThrownBy(() -> ThreadTransport.virtual(queues).transfer(new Topology.TwoWaySelect(0, 2)))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage(queues.name() + " cannot wait for two at once");
    }

    static Stream<PipeFactory<?>> queues() {
        return Stream.of(QueuePipes.SYNCHRONOUS, new TransferPipes(), new ExchangerPipes());
    }

    static Stream<Arguments> cases() {
        return Stream.of(
                        cases(ThreadTransport.virtual(new BraidPipes()), RENDEZVOUS, BUFFERED, SELECTS),
                        cases(ThreadTransport.platform(new BraidPipes()), RENDEZVOUS, BUFFERED, SELECTS),
                        cases(ThreadTransport.virtual(new JoxPipes()), RENDEZVOUS, BUFFERED, SELECTS),
                        cases(ThreadTransport.platform(new JoxPipes()), RENDEZVOUS, BUFFERED, SELECTS),
                        cases(new KotlinChannels(), RENDEZVOUS, BUFFERED, SELECTS),
                        cases(ThreadTransport.virtual(QueuePipes.SYNCHRONOUS), RENDEZVOUS),
                        cases(ThreadTransport.virtual(QueuePipes.ARRAY), BUFFERED),
                        cases(ThreadTransport.virtual(new TransferPipes()), RENDEZVOUS),
                        cases(ThreadTransport.virtual(new ExchangerPipes()), RENDEZVOUS.subList(0, 1)))
                .flatMap(cases -> cases);
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static Stream<Arguments> cases(Transport transport, List<Topology>... topologies) {
        return Stream.of(topologies)
                .flatMap(List::stream)
                .map(topology -> Arguments.of(Named.of(transport.name(), transport), topology));
    }
}
