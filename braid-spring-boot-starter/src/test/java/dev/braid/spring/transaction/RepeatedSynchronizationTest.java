package dev.braid.spring.transaction;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.spring.transaction.CancelledCommitTest.Receipt;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;

/** Compares the callbacks of a synchronization that is registered twice with those in a plain call, where Spring keeps it in a set. */
@ParameterizedClass(name = "braid.jdbc.enabled={0}")
@ValueSource(booleans = {true, false})
@SuppressWarnings("NullAway.Init") // start() sets the static fields
class RepeatedSynchronizationTest {

    private static final AtomicInteger IDS = new AtomicInteger();

    private static AnnotationConfigApplicationContext application;
    private static TransactionTemplate transactions;
    private static EntityManager entities;

    private final boolean isWrapped;

    RepeatedSynchronizationTest(boolean isWrapped) {
        this.isWrapped = isWrapped;
    }

    /** The callers whose transactions Braid guards. */
    enum Caller {
        IN_A_TASK, UNDER_A_DEADLINE;

        void run(Runnable code) throws InterruptedException {
            switch (this) {
                case IN_A_TASK -> FanOut.unlimited().run(code::run);
                case UNDER_A_DEADLINE -> Context.current().withTimeout(ofDays(1)).run(code::run);
            }
        }
    }

    /** The moments at which a synchronization can be registered again. */
    enum Moment {
        BEFORE_COMMIT, BEFORE_COMPLETION, FLUSH, FAILING_FLUSH, AFTER_COMMIT, AFTER_COMMIT_OF_AN_ENTITY_LISTENER;

        void schedule(Runnable code) {
            switch (this) {
                case BEFORE_COMMIT -> registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        code.run();
                    }
                });
                case BEFORE_COMPLETION -> registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        code.run();
                    }
                });
                case FLUSH -> {
                    var receipt = new Receipt();
                    receipt.id = IDS.incrementAndGet();
                    receipt.onInserted = code;
                    entities.persist(receipt); // inserted by the commit's flush
                }
                case FAILING_FLUSH -> FLUSH.schedule(() -> {
                    code.run();
                    throw new IllegalStateException("disk on fire");
                });
                case AFTER_COMMIT -> registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        code.run();
                    }
                });
                case AFTER_COMMIT_OF_AN_ENTITY_LISTENER -> FLUSH.schedule(() -> AFTER_COMMIT.schedule(code));
            }
        }
    }

    /** Records its callbacks, and equals any other recorder with the same name. */
    static class Recorder implements TransactionSynchronization {

        private final String name;
        private final List<String> calls;

        Recorder(String name, List<String> calls) {
            this.name = name;
            this.calls = calls;
        }

        @Override
        public void suspend() {
            calls.add(name + " suspend");
        }

        @Override
        public void resume() {
            calls.add(name + " resume");
        }

        @Override
        public void flush() {
            calls.add(name + " flush");
        }

        @Override
        public void afterCommit() {
            calls.add(name + " afterCommit");
        }

        @Override
        public void afterCompletion(int status) {
            calls.add(name + " afterCompletion " + status);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Recorder recorder && name.equals(recorder.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    static class PriorityRecorder extends Recorder implements PriorityOrdered {

        PriorityRecorder(String name, List<String> calls) {
            super(name, calls);
        }

        @Override
        public int getOrder() {
            return 0;
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(boolean isWrapped) {
        application = new AnnotationConfigApplicationContext();
        TestPropertyValues.of("braid.jdbc.enabled=" + isWrapped).applyTo(application);
        application.register(
                DataSourceAutoConfiguration.class, BraidTransactionAutoConfiguration.class, CancelledCommitTest.Application.class);
        application.refresh();
        transactions = new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
        transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        entities = SharedEntityManagerCreator.createSharedEntityManager(application.getBean(EntityManagerFactory.class));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    static Stream<Arguments> callersAndMoments() {
        return Stream.of(Caller.values()).flatMap(caller -> Stream.of(Moment.values()).map(moment -> Arguments.of(caller, moment)));
    }

    @ParameterizedTest
    @MethodSource("callersAndMoments")
    void a_synchronization_that_is_registered_twice_runs_once(Caller caller, Moment moment) throws Exception {
        assertSameCallsAsInPlainCall(caller, calls -> {
            var outbox = new Recorder("outbox", calls);
            registerSynchronization(outbox);
            registerSynchronization(new Recorder("cache", calls));
            moment.schedule(() -> {
                registerSynchronization(outbox);
                registerSynchronization(new Recorder("new", calls));
            });
        });
    }

    @ParameterizedTest
    @MethodSource("callersAndMoments")
    void equal_synchronizations_count_as_one_even_if_they_have_priority(Caller caller, Moment moment) throws Exception {
        assertSameCallsAsInPlainCall(caller, calls -> {
            registerSynchronization(new PriorityRecorder("outbox", calls));
            moment.schedule(() -> registerSynchronization(new PriorityRecorder("outbox", calls)));
        });
    }

    @ParameterizedTest
    @MethodSource("callersAndMoments")
    void a_synchronization_that_is_registered_twice_is_flushed_suspended_and_resumed_once(Caller caller, Moment moment) throws Exception {
        assertSameCallsAsInPlainCall(caller, calls -> {
            registerSynchronization(new Recorder("outbox", calls));
            Moment.AFTER_COMMIT.schedule(() -> {
                TransactionSynchronizationUtils.triggerFlush();
                transactions.executeWithoutResult(_ -> registerSynchronization(new Recorder("inner", calls)));
            });
            moment.schedule(() -> registerSynchronization(new Recorder("outbox", calls)));
        });
    }

    @ParameterizedTest
    @MethodSource("callersAndMoments")
    void a_synchronization_that_is_registered_twice_runs_even_if_a_later_one_throws(Caller caller, Moment moment) throws Exception {
        assertSameCallsAsInPlainCall(caller, calls -> {
            Runnable register = () -> {
                registerSynchronization(new PriorityRecorder("audit", calls));
                registerSynchronization(new Recorder("outbox", calls));
            };
            register.run();
            moment.schedule(register);
            Moment.AFTER_COMMIT.schedule(() -> {
                throw new IllegalStateException("disk on fire");
            });
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_synchronization_that_registers_itself_after_the_commit_keeps_its_position(Caller caller) throws Exception {
        Consumer<List<String>> body = calls -> {
            registerSynchronization(new Recorder("outbox", calls) {
                @Override
                public void afterCommit() {
                    super.afterCommit();
                    registerSynchronization(this);
                }
            });
            registerSynchronization(new Recorder("cache", calls));
            if (isWrapped) { // otherwise Spring would call the outbox itself, after the others
                Moment.FLUSH.schedule(() -> registerSynchronization(new Recorder("outbox", calls)));
            }
        };
        List<String> calls = new ArrayList<>();

        caller.run(() -> calls.addAll(callsOf(body)));

        assertThat(calls).isEqualTo(callsOf(body));
    }

    @ParameterizedTest
    @EnumSource
    void synchronizations_that_become_equal_after_their_registration_both_run(Caller caller) throws Exception {
        record Batch(List<String> pending, List<String> calls) implements TransactionSynchronization {
            @Override
            public void afterCommit() {
                calls.add("afterCommit");
            }
        }

        assertSameCallsAsInPlainCall(caller, calls -> {
            List<String> pending = new ArrayList<>(List.of("receipt"));
            registerSynchronization(new Batch(pending, calls));
            registerSynchronization(new Batch(List.of(), calls));
            pending.clear();
        });
    }

    @Test
    void the_number_of_comparisons_is_linear_in_the_number_of_synchronizations() throws Exception {
        int count = 100_000;
        record Counted(int id, AtomicInteger comparisons, AtomicInteger commits) implements TransactionSynchronization {
            @Override
            public void afterCommit() {
                commits.incrementAndGet();
            }

            @Override
            public int getOrder() {
                comparisons.incrementAndGet();
                return 0;
            }

            @Override
            public boolean equals(Object other) {
                comparisons.incrementAndGet();
                return other instanceof Counted counted && id == counted.id;
            }

            @Override
            public int hashCode() {
                comparisons.incrementAndGet();
                return id;
            }
        }
        var comparisons = new AtomicInteger();
        var commits = new AtomicInteger();
        Runnable registerAll = () ->
                IntStream.range(0, count).forEach(id -> registerSynchronization(new Counted(id, comparisons, commits)));

        Caller.IN_A_TASK.run(() -> transactions.executeWithoutResult(_ -> {
            registerAll.run();
            Moment.FLUSH.schedule(registerAll);
        }));

        assertThat(commits).hasValue(count);
        assertThat(comparisons).hasValueLessThan(100 * count);
    }

    private static void assertSameCallsAsInPlainCall(Caller caller, Consumer<List<String>> body) throws InterruptedException {
        List<String> calls = new ArrayList<>();

        caller.run(() -> calls.addAll(callsOf(body)));

        assertThat(calls).isNotEmpty().containsExactlyInAnyOrderElementsOf(callsOf(body));
    }

    /** Runs {@code body} in a transaction, and returns the calls that it has recorded, followed by the commit's failure, if any. */
    private static List<String> callsOf(Consumer<List<String>> body) {
        List<String> calls = new ArrayList<>();
        Throwable thrown = catchThrowable(() -> transactions.executeWithoutResult(_ -> body.accept(calls)));
        if (thrown != null) {
            assertThat(thrown).hasStackTraceContaining("disk on fire");
            calls.add(thrown.getClass().getName());
        }
        return calls;
    }
}
