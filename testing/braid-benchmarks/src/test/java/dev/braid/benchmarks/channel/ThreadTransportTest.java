package dev.braid.benchmarks.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThreadTransportTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final BlockingQueue<Integer> queue = new LinkedBlockingQueue<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    @Test
    void a_transfer_that_loses_an_element_fails_instead_of_hanging() {
        assertThatThrownBy(() -> transport(new FaultyPipe() {
                            @Override
                            public void send(Integer element) {
                                if (element != 3) {
                                    queue.add(element);
                                }
                            }
                        }, Duration.ofMillis(100))
                        .transfer(new Topology.ManyToMany(1, 1, 1, 10)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageMatching("faulty: [12] of 2 threads still wait");
        assertThat(threads).hasSize(2).allMatch(ThreadTransportTest::joins);
    }

    @Test
    void a_failure_in_one_thread_stops_the_other_threads() {
        assertThatThrownBy(() -> transport(new FaultyPipe() {
                            @Override
                            public void send(Integer element) {
                                throw new IllegalStateException("expected");
                            }
                        }, LONG)
                        .transfer(new Topology.ManyToMany(1, 1, 4, 8)))
                .hasRootCauseMessage("expected");
        assertThat(threads).hasSize(5).allMatch(ThreadTransportTest::joins);
    }

    @Test
    void a_wrong_element_changes_the_sum() throws Exception {
        var topology = new Topology.ManyToMany(1, 1, 1, 10);

        long sum = transport(new FaultyPipe() {
                    @Override
                    public void send(Integer element) {
                        queue.add(element == 3 ? 4 : element);
                    }
                }, LONG)
                .transfer(topology);

        assertThat(sum).isEqualTo(topology.sum() + 1);
    }

    @Test
    void a_chain_has_a_thread_for_each_stage_and_one_at_each_end() throws Exception {
        Map<Pipe, AtomicInteger> sent = new ConcurrentHashMap<>();
        var pipes = new PipeFactory<Pipe>() {
            @Override
            public String name() {
                return "counting";
            }

            @Override
            public Pipe newPipe(int capacity) {
                return new Pipe() {
                    private final BlockingQueue<Integer> own = new LinkedBlockingQueue<>();

                    @Override
                    public void send(Integer element) {
                        sent.computeIfAbsent(this, _ -> new AtomicInteger()).incrementAndGet();
                        own.add(element);
                    }

                    @Override
                    public Integer receive() throws InterruptedException {
                        return own.take();
                    }
                };
            }
        };

        new ThreadTransport<>(pipes, this::thread, LONG).transfer(new Topology.Chain(1, 5, 7));

        assertThat(threads).hasSize(7);
        assertThat(sent.values()).hasSize(6).allMatch(count -> count.get() == 7);
    }

    /** The JIT compiler's type profile for one pipe implementation must not affect calls to another. */
    @Test
    void each_copy_of_the_loops_is_a_distinct_class() {
        assertThat(Loops.copy().getClass()).isNotEqualTo(Loops.copy().getClass()).isNotEqualTo(PipeLoops.class);
    }

    private Transport transport(FaultyPipe pipe, Duration idleTimeout) {
        return new ThreadTransport<>(
                new PipeFactory<FaultyPipe>() {
                    @Override
                    public String name() {
                        return "faulty";
                    }

                    @Override
                    public FaultyPipe newPipe(int capacity) {
                        return pipe;
                    }
                },
                this::thread,
                idleTimeout);
    }

    private Thread thread(Runnable body) {
        Thread thread = Thread.ofVirtual().unstarted(body);
        threads.add(thread);
        return thread;
    }

    /** Joins the thread, which may still be exiting just after its executor has terminated. */
    private static boolean joins(Thread thread) {
        try {
            return thread.join(LONG);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private abstract class FaultyPipe implements Pipe {
        @Override
        public Integer receive() throws InterruptedException {
            return queue.take();
        }
    }
}
