package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.Propagator.Snapshot;
import dev.braid.TaskCallable;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests which connections are refused to a task whose caller routes by a key that nobody propagates. The caller's tenant is globex. */
class RoutingCheckTest {

    private static final FanOut PLAIN = FanOut.limit(1);
    private static final ThreadLocal<@Nullable String> TENANT = new InheritableThreadLocal<>();

    private final List<AnnotationConfigApplicationContext> applications = new ArrayList<>();

    /** Routes to the database that is named after the key, or else to the database {@code shared}. */
    static class Routing extends AbstractRoutingDataSource {

        private final Supplier<@Nullable Object> key;

        Routing(Supplier<@Nullable Object> key) {
            this(key, Map.of("acme", database("acme"), "globex", database("globex")), database("shared"));
        }

        Routing(Supplier<@Nullable Object> key, Map<Object, Object> targets, DataSource fallback) {
            this.key = key;
            setTargetDataSources(targets);
            setDefaultTargetDataSource(fallback);
            afterPropertiesSet();
        }

        @Override
        protected @Nullable Object determineCurrentLookupKey() {
            return key.get();
        }
    }

    /** Code that runs {@code query} on one of Braid's threads, and returns the result. */
    interface Place {

        String run(FanOut policy, TaskCallable<String, RuntimeException> query) throws Exception;
    }

    @BeforeEach
    void selectGlobex() {
        TENANT.set("globex");
    }

    @AfterEach
    void cleanUp() {
        TENANT.remove();
        applications.forEach(AnnotationConfigApplicationContext::close);
    }

    static Stream<Named<Place>> places() {
        return Stream.of(
                named("task", (policy, query) -> policy.map(List.of(1), _ -> query.call()).getFirst()),
                named("nested call", (policy, query) -> policy.call(() -> PLAIN.call(() -> PLAIN.call(query)))),
                named("fork", (policy, query) -> policy.scope(scope -> {
                    var fork = scope.fork(query);
                    scope.join();
                    return fork.get();
                })),
                named("executor", (policy, query) -> {
                    try (var executor = policy.executor()) {
                        return executor.submit(query::call).get();
                    }
                }),
                named("source", (policy, query) ->
                        Pipeline.<String>generate(out -> out.emit(query.call())).parallel(policy, name -> name).toList().getFirst()),
                named("source behind a buffer", (policy, query) ->
                        Pipeline.<String>generate(out -> out.emit(query.call())).buffer(1).under(policy).toList().getFirst()),
                named("stage in flatMap", (policy, query) -> Pipeline.of(1)
                        .flatMap(i -> Pipeline.of(i).parallel(PLAIN, _ -> query.call())).under(policy).toList().getFirst()),
                named("sink", (policy, query) -> Pipeline.of(1).parallel(policy, i -> i).fold("", (_, _) -> query.call())));
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_connection_is_refused_if_the_key_was_lost(Place place) {
        DataSource source = bean(new Routing(TENANT::get));

        assertRefused(() -> place.run(PLAIN, () -> nameOf(source)));
        assertThat(nameOf(source)).isEqualTo("globex");
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_key_that_is_propagated_is_accepted(Place place) throws Exception {
        DataSource source = bean(new Routing(TENANT::get));

        assertThat(place.run(PLAIN.withPropagator(Propagator.of(TENANT)), () -> nameOf(source))).isEqualTo("globex");
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_task_may_clear_a_key_that_it_received(Place place) throws Exception {
        DataSource source = bean(new Routing(TENANT::get));

        assertThat(place.run(PLAIN.withPropagator(Propagator.of(TENANT)), () -> nameAs(null, source))).isEqualTo("shared");
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_task_may_select_a_key_itself(Place place) throws Exception {
        DataSource source = bean(new Routing(TENANT::get));

        assertThat(place.run(PLAIN, () -> nameAs("acme", source))).isEqualTo("acme");
    }

    @Test
    void a_task_may_select_the_key_that_an_earlier_task_left_on_its_thread() throws InterruptedException {
        DataSource source = bean(new Routing(TENANT::get));

        List<String> names = PLAIN.map(List.of("acme", "acme", "globex"), tenant -> {
            TENANT.set(tenant);
            return nameOf(source);
        });

        assertThat(names).containsExactly("acme", "acme", "globex");
    }

    @Test
    void a_propagator_may_select_another_key() throws InterruptedException {
        DataSource source = bean(new Routing(TENANT::get));

        assertThat(PLAIN.withPropagator(selecting("acme")).call(() -> nameOf(source))).isEqualTo("acme");
    }

    @Test
    void a_key_that_a_task_selects_can_be_lost_in_a_nested_call() {
        DataSource source = bean(new Routing(TENANT::get));
        TENANT.remove();

        assertRefused(() -> PLAIN.call(() -> {
            TENANT.set("acme");
            return PLAIN.call(() -> nameOf(source));
        }));
    }

    @Test
    void a_caller_without_a_key_has_nothing_to_lose() throws InterruptedException {
        DataSource source = bean(new Routing(TENANT::get));
        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
        TENANT.remove();

        assertThat(PLAIN.call(() -> nameOf(source))).isEqualTo("shared");
    }

    @Test
    void a_loss_does_not_affect_the_next_task_of_an_executor() throws Exception {
        DataSource source = bean(new Routing(TENANT::get));
        try (var executor = PLAIN.executor()) {
            var lost = executor.submit(() -> nameOf(source));
            TENANT.remove();

            assertThat(executor.submit(() -> nameOf(source)).get()).isEqualTo("shared");
            assertRefused(lost::get);
        }
    }

    private static Object tenantOrAcme() {
        return Objects.requireNonNullElse(TENANT.get(), "acme");
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_fallback_key_does_not_hide_the_loss(Place place) throws Exception {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));

        assertRefused(() -> place.run(PLAIN, () -> nameOf(source)));
        assertThat(place.run(PLAIN, () -> nameAs("globex", source))).isEqualTo("globex");
        assertThat(place.run(PLAIN.withPropagator(Propagator.of(TENANT)), () -> nameOf(source))).isEqualTo("globex");
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_task_may_select_the_fallback_once_the_key_is_propagated(Place place) throws Exception {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));

        assertRefused(() -> place.run(PLAIN, () -> nameAs("acme", source)));
        assertThat(place.run(PLAIN.withPropagator(Propagator.of(TENANT)), () -> nameAs("acme", source))).isEqualTo("acme");
    }

    @ParameterizedTest
    @MethodSource("places")
    void a_caller_that_has_the_fallback_has_nothing_to_lose(Place place) throws Exception {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));
        assertRefused(() -> place.run(PLAIN, () -> nameOf(source)));
        TENANT.remove();

        assertThat(place.run(PLAIN, () -> nameOf(source))).isEqualTo("acme");
        TENANT.set("globex");
        assertRefused(() -> place.run(PLAIN, () -> nameOf(source)));
    }

    @Test
    void with_a_fallback_a_task_may_select_the_key_that_an_earlier_task_left() throws InterruptedException {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));

        List<String> names = PLAIN.map(List.of("other", "other", "globex", "globex"), tenant -> {
            TENANT.set(tenant);
            return nameOf(source);
        });

        assertThat(names).containsExactly("shared", "shared", "globex", "globex");
    }

    @Test
    void a_key_that_an_earlier_task_left_does_not_count_as_propagated() {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));

        assertRefused(() -> PLAIN.forEach(List.of(1, 2, 3), step -> {
            if (step == 1) {
                TENANT.set("globex");
            } else if (step == 2) {
                TENANT.remove();
            } else {
                nameOf(source);
            }
        }));
    }

    @Test
    void with_a_fallback_a_propagator_may_select_another_key() throws InterruptedException {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));

        assertThat(PLAIN.withPropagator(selecting("other")).call(() -> nameOf(source))).isEqualTo("shared");
    }

    @Test
    void a_propagator_may_select_the_fallback_once_the_key_is_propagated() throws InterruptedException {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));
        FanOut policy = PLAIN.withPropagator(Propagator.of(TENANT)).withPropagator(selecting("acme"));

        assertThat(policy.map(List.of(1, 2), _ -> nameOf(source))).containsExactly("acme", "acme");
    }

    @Test
    void a_nested_call_that_selects_the_lost_key_does_not_excuse_the_other_tasks() {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme));

        assertRefused(() -> PLAIN.run(() -> {
            assertThat(PLAIN.withPropagator(selecting("globex")).call(() -> nameOf(source))).isEqualTo("globex");
            nameOf(source);
        }));
    }

    @Test
    void a_key_that_leads_to_the_same_database_as_the_fallback_is_not_missed() throws InterruptedException {
        DataSource both = database("both");
        DataSource mapped = bean(new Routing(RoutingCheckTest::tenantOrAcme, Map.of("acme", both, "globex", both), database("shared")));
        DataSource unmapped = bean(new Routing(RoutingCheckTest::tenantOrAcme, Map.of("premium", both), database("shared")));

        assertThat(PLAIN.call(() -> List.of(nameOf(mapped), nameOf(unmapped)))).containsExactly("both", "shared");
    }

    @Test
    void a_key_that_leads_to_the_default_database_is_missed_if_the_fallback_leads_elsewhere() {
        DataSource source = bean(new Routing(RoutingCheckTest::tenantOrAcme, Map.of("acme", database("acme")), database("shared")));

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void a_key_that_the_router_would_reject_is_missed() {
        var strict = new Routing(TENANT::get, Map.of(), database("shared"));
        strict.setLenientFallback(false);
        DataSource source = bean(strict);

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void a_propagated_key_may_fail_over_to_the_fallback_during_a_call() throws InterruptedException {
        var isDown = new AtomicBoolean();
        DataSource source = bean(new Routing(() -> isDown.get() ? "acme" : tenantOrAcme()));

        List<String> names = PLAIN.withPropagator(Propagator.of(TENANT)).map(List.of(1, 2), _ -> {
            String name = nameOf(source);
            isDown.set(true);
            return name;
        });

        assertThat(names).containsExactly("globex", "acme");
    }

    /** Routes to the tenant, or else to the database that is active for all threads. */
    private static final class Failover implements Supplier<@Nullable Object> {

        final AtomicReference<String> active = new AtomicReference<>("acme");

        /** Gets a permit whenever the check has read the key of a fresh thread. */
        final Semaphore surveys = new Semaphore(0);

        @Override
        public Object get() {
            String key = Objects.requireNonNullElse(TENANT.get(), active.get());
            if (Thread.currentThread().getName().equals("braid-tenant-check")) {
                surveys.release();
            }
            return key;
        }
    }

    @Test
    void a_failover_of_all_threads_while_a_task_is_queued_is_not_a_loss() throws Exception {
        var failover = new Failover();
        DataSource source = bean(new Routing(failover));
        FanOut policy = PLAIN.withPropagator(Propagator.of(TENANT));
        var release = new CountDownLatch(1);
        try (var executor = policy.executor()) {
            TENANT.set("other");
            Future<?> _ = executor.submit(() -> release.await(1, TimeUnit.DAYS));
            failover.surveys.acquire();
            TENANT.remove();
            failover.active.set("globex");
            Future<String> queued = executor.submit(() -> nameOf(source));
            failover.surveys.acquire();
            failover.active.set("acme");
            release.countDown();

            assertThat(queued.get()).isEqualTo("acme");
        }
    }

    @Test
    void a_key_that_was_the_fallback_before_a_failover_can_be_lost() throws InterruptedException {
        var failover = new Failover();
        DataSource source = bean(new Routing(failover));
        TENANT.set("acme");
        assertThat(PLAIN.call(() -> nameOf(source))).isEqualTo("acme");
        failover.surveys.acquire();

        failover.active.set("globex");

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void a_lookup_that_fails_once_does_not_turn_the_check_off() {
        var isFirst = new AtomicBoolean(true);
        DataSource source = bean(new Routing(() -> {
            if (isFirst.getAndSet(false)) {
                throw new IllegalStateException("the tenant directory is unavailable");
            }
            return tenantOrAcme();
        }));

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void a_key_from_state_that_is_not_propagated_can_be_copied_into_a_thread_local_that_is() throws InterruptedException {
        ThreadLocal<String> request = ThreadLocal.withInitial(() -> "acme");
        DataSource source = bean(new Routing(() -> Objects.requireNonNullElse(TENANT.get(), request.get())));
        FanOut policy = PLAIN.withPropagator(Propagator.of(TENANT));
        TENANT.remove();
        request.set("globex");
        assertRefused(() -> policy.call(() -> nameAs("acme", source)));

        TENANT.set(request.get());

        assertThat(policy.call(() -> List.of(nameOf(source), nameAs("acme", source)))).containsExactly("globex", "acme");
    }

    @Test
    void a_caller_may_submit_a_task_while_it_holds_a_lock_that_the_lookup_needs() throws Exception {
        var lock = new Object();
        DataSource source = bean(new Routing(() -> {
            synchronized (lock) {
                return tenantOrAcme();
            }
        }));
        try (var executor = PLAIN.executor()) {
            Future<String> name;
            synchronized (lock) {
                name = executor.submit(() -> nameAs("globex", source));
            }

            assertThat(name.get()).isEqualTo("globex");
        }
    }

    @Test
    void a_round_robin_of_threads_is_not_lost() throws InterruptedException {
        var next = new AtomicInteger();
        ThreadLocal<Integer> sticky = ThreadLocal.withInitial(() -> next.getAndIncrement() % 2);
        DataSource source = bean(replicas(2, sticky::get));

        assertThat(PLAIN.threadPerTask().map(Collections.nCopies(20, 1), _ -> nameOf(source))).allMatch(name -> name.startsWith("replica"));
    }

    @Test
    void a_scoped_value_is_lost_unless_the_policy_propagates_it() throws InterruptedException {
        ScopedValue<String> tenant = ScopedValue.newInstance();
        DataSource source = bean(new Routing(() -> tenant.isBound() ? tenant.get() : null));

        assertRefused(() -> ScopedValue.where(tenant, "globex").call(() -> PLAIN.call(() -> nameOf(source))));
        assertThat(ScopedValue.where(tenant, "globex").call(() -> PLAIN.withScopedValues(tenant).call(() ->
                ScopedValue.where(tenant, "acme").call(() -> nameOf(source))))).isEqualTo("acme");
    }

    @Test
    void a_router_that_throws_without_a_key_does_not_affect_tasks_that_do_not_connect() throws InterruptedException {
        DataSource source = bean(new Routing(() -> Objects.requireNonNull(TENANT.get())));

        assertThat(PLAIN.call(() -> PLAIN.call(() -> 1))).isEqualTo(1);
        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void a_key_function_may_call_Braid() {
        DataSource source = bean(new Routing(() -> {
            try (Stream<Integer> lookup = PLAIN.stream(List.of(1), i -> i)) {
                return lookup.count() == 1 ? TENANT.get() : null;
            }
        }));

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void a_key_that_leads_to_the_default_database_is_not_missed() throws InterruptedException {
        DataSource globex = database("globex");
        DataSource source = bean(new Routing(TENANT::get, Map.of("globex", globex), globex));

        assertThat(PLAIN.call(() -> nameOf(source))).isEqualTo("globex");
    }

    @Test
    void a_router_that_creates_its_targets_on_demand_is_checked() {
        DataSource source = bean(new Routing(TENANT::get, Map.of(), database("shared")) {
            @Override
            protected DataSource determineTargetDataSource() {
                return database(Objects.toString(determineCurrentLookupKey(), "shared"));
            }
        });

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_read_write_split_gives_tasks_the_database_for_code_outside_transactions(boolean readOnly) {
        DataSource source = bean(new LazyConnectionDataSourceProxy(new Routing(() ->
                TransactionSynchronizationManager.isCurrentTransactionReadOnly() ? "acme"
                        : TransactionSynchronizationManager.isActualTransactionActive() ? "globex" : "none")));
        var transactions = new TransactionTemplate(new JdbcTransactionManager(source));
        transactions.setReadOnly(readOnly);

        List<String> names = transactions.execute(_ -> {
            try (Stream<String> tasks = PLAIN.stream(List.of(1), _ -> nameOf(source))) {
                return List.of(tasks.toList().getFirst(), nameOf(source));
            }
        });

        assertThat(names).containsExactly("shared", readOnly ? "acme" : "globex");
    }

    @Test
    void a_read_write_split_by_a_thread_local_is_refused_until_it_is_propagated() throws InterruptedException {
        ThreadLocal<String> role = ThreadLocal.withInitial(() -> "acme");
        DataSource source = bean(new Routing(role::get));

        role.set("globex");
        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
        assertThat(PLAIN.withPropagator(Propagator.of(role)).call(() -> nameOf(source))).isEqualTo("globex");
        role.remove();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void a_round_robin_stays_even(int replicas) throws InterruptedException {
        var next = new AtomicInteger();
        DataSource source = bean(replicas(replicas, () -> next.getAndIncrement() % replicas));

        assertEven(replicas, () -> PLAIN.call(() -> nameOf(source)));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void a_round_robin_that_applies_only_to_some_callers_stays_even(int replicas) throws InterruptedException {
        var next = new AtomicInteger();
        DataSource source = bean(replicas(replicas, () -> "reader".equals(TENANT.get()) ? next.getAndIncrement() % replicas : "primary"));
        FanOut policy = PLAIN.withPropagator(Propagator.of(TENANT));
        assertThat(policy.call(() -> nameOf(source))).isEqualTo("shared");

        TENANT.set("reader");
        assertEven(replicas, () -> policy.call(() -> nameOf(source)));
    }

    static Stream<Named<Supplier<@Nullable Object>>> balancingKeys() {
        ThreadLocal<Integer> sticky = ThreadLocal.withInitial(() -> ThreadLocalRandom.current().nextInt(8));
        return Stream.of(named("for each connection", () -> ThreadLocalRandom.current().nextInt(8)), named("for each thread", sticky::get));
    }

    @ParameterizedTest
    @MethodSource("balancingKeys")
    void a_random_key_is_not_lost(Supplier<@Nullable Object> key) throws InterruptedException {
        DataSource source = bean(replicas(8, key));

        for (int i = 0; i < 30; i++) {
            assertThat(PLAIN.call(() -> nameOf(source))).startsWith("replica");
        }
    }

    @Test
    void a_failover_of_all_threads_during_a_call_is_not_a_loss() throws InterruptedException {
        var active = new AtomicReference<>("acme");
        DataSource source = bean(new Routing(active::get));
        PLAIN.run(() -> active.set("globex"));

        List<String> names = PLAIN.map(List.of("acme", "globex"), next -> {
            String name = nameOf(source);
            active.set(next);
            return name;
        });

        assertThat(names).containsExactly("globex", "acme");
    }

    static Stream<Named<UnaryOperator<DataSource>>> wrappers() {
        return Stream.of(
                named("delegating", DelegatingDataSource::new),
                named("lazy", LazyConnectionDataSourceProxy::new),
                named("transaction-aware and lazy", next -> new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(next))),
                named("decorator", CancellableJdbc::wrap),
                named("another router", next -> new Routing(() -> "tenants", Map.of("tenants", next), database("other"))));
    }

    @ParameterizedTest
    @MethodSource("wrappers")
    void a_router_that_is_not_a_bean_is_checked_behind_its_wrapper(UnaryOperator<DataSource> wrapper) throws InterruptedException {
        DataSource source = bean(wrapper.apply(new Routing(TENANT::get)));

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
        assertThat(PLAIN.call(() -> nameAs("acme", source))).isEqualTo("acme");
    }

    @ParameterizedTest
    @MethodSource("wrappers")
    void a_router_bean_is_checked_behind_its_wrapper(UnaryOperator<DataSource> wrapper) throws InterruptedException {
        DataSource source = bean(wrapper.apply(bean(new Routing(TENANT::get))));

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
        assertThat(PLAIN.call(() -> nameAs("acme", source))).isEqualTo("acme");
    }

    @Test
    void a_lazy_proxys_read_only_router_is_checked_if_it_is_a_bean() {
        var lazy = new LazyConnectionDataSourceProxy(database("shared"));
        lazy.setReadOnlyDataSource(bean(new Routing(TENANT::get)));
        DataSource source = bean(lazy);
        var transactions = new TransactionTemplate(new JdbcTransactionManager(source));
        transactions.setReadOnly(true);

        assertRefused(() -> PLAIN.call(() -> transactions.execute(_ -> nameOf(source))));
    }

    @Test
    void a_final_router_is_checked_behind_a_lazy_proxy() {
        final class FinalRouting extends Routing {

            FinalRouting() {
                super(TENANT::get);
            }
        }
        DataSource source = bean(new LazyConnectionDataSourceProxy(new FinalRouting()));

        assertRefused(() -> PLAIN.call(() -> nameOf(source)));
    }

    @Test
    void behind_a_lazy_proxy_a_task_may_select_its_key_after_its_transaction_has_started() throws InterruptedException {
        DataSource source = bean(new LazyConnectionDataSourceProxy(new Routing(TENANT::get)));
        var transactions = new TransactionTemplate(new JdbcTransactionManager(source));

        assertThat(PLAIN.<String, RuntimeException>call(() -> transactions.execute(_ -> nameAs("acme", source)))).isEqualTo("acme");
    }

    @Test
    void a_loss_does_not_affect_data_sources_that_do_not_route_by_the_key() throws InterruptedException {
        DataSource outer = bean(new Routing(() -> "audit", Map.of("audit", database("audit")), new Routing(TENANT::get)));
        DataSource unrouted = bean(database("reports"));

        assertThat(PLAIN.call(() -> List.of(nameOf(outer), nameOf(unrouted)))).containsExactly("audit", "reports");
    }

    @Test
    void closing_an_application_ends_only_the_checks_of_its_own_routers() {
        var lookups = new AtomicInteger();
        bean(new Routing(() -> lookups.incrementAndGet() > 0 ? TENANT.get() : null));
        DataSource remaining = bean(new Routing(TENANT::get));

        applications.getFirst().close();

        assertRefused(() -> PLAIN.call(() -> nameOf(remaining)));
        assertThat(lookups).hasValue(0);
    }

    @Test
    void tasks_pay_nothing_unless_their_caller_has_a_key() {
        var check = new RoutingCheck();
        bean(database("reports"));
        assertThat(check.capture()).isSameAs(Snapshot.NOTHING);

        bean(new Routing(TENANT::get));
        assertThat(check.capture()).isNotSameAs(Snapshot.NOTHING);

        TENANT.remove();
        assertThat(check.capture()).isSameAs(Snapshot.NOTHING);
    }

    /** Starts an application with {@code source} as a bean, and returns the bean. */
    private DataSource bean(DataSource source) {
        var application = new AnnotationConfigApplicationContext();
        applications.add(application);
        application.register(BraidTransactionAutoConfiguration.class);
        application.registerBean(DataSource.class, () -> source);
        application.refresh();
        return application.getBean(DataSource.class);
    }

    private static Propagator selecting(String tenant) {
        return () -> () -> {
            TENANT.set(tenant);
            return TENANT::remove;
        };
    }

    private static Routing replicas(int count, Supplier<@Nullable Object> key) {
        Map<Object, Object> targets = new HashMap<>();
        for (int i = 0; i < count; i++) {
            targets.put(i, database("replica" + i));
        }
        return new Routing(key, targets, database("shared"));
    }

    private static DataSource database(String name) {
        return new DriverManagerDataSource("jdbc:h2:mem:" + name);
    }

    private static String nameOf(DataSource source) {
        return JdbcClient.create(source).sql("select lower(database())").query(String.class).single();
    }

    private static String nameAs(@Nullable String tenant, DataSource source) {
        TENANT.set(tenant);
        try {
            return nameOf(source);
        } finally {
            TENANT.remove();
        }
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).rootCause().hasMessageContainingAll("RoutingCheckTest$", "registerThreadLocalAccessor(");
    }

    private static void assertEven(int replicas, TaskCallable<String, InterruptedException> query) throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < 3 * replicas; i++) {
            names.add(query.call());
        }
        for (int i = 0; i < replicas; i++) {
            assertThat(Collections.frequency(names, "replica" + i)).as("uses of replica %d in %s", i, names).isEqualTo(3);
        }
    }
}
