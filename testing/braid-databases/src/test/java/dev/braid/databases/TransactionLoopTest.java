package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.databases.Ledger.AtGate;
import dev.braid.databases.Ledger.Product;
import dev.braid.jdbc.CancellableJdbc;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** Tests a loop of transactions under the starter. Each stores an order, and an after-commit listener stores that order's event. */
class TransactionLoopTest {

    private static final int CANCELLED_ORDER = 3;

    /** The offset that is added to an order's row ID to get the row ID of the order's event. */
    private static final int EVENT = 100;

    enum Point { BEFORE_ORDER, IN_ORDER, AFTER_ORDER, BEFORE_EVENT, IN_EVENT, AFTER_EVENT }

    @EnableTransactionManagement
    static class Application {}

    static class Orders {

        private final JdbcTemplate database;
        private final ApplicationEventPublisher events;
        private final Ledger ledger;
        private final Point point;

        Orders(DataSource source, ApplicationEventPublisher events, Ledger ledger, Point point) {
            this.database = new JdbcTemplate(source);
            this.events = events;
            this.ledger = ledger;
            this.point = point;
        }

        @Transactional
        public void place(int id) {
            insert(id, Point.BEFORE_ORDER, Point.IN_ORDER, Point.AFTER_ORDER);
            events.publishEvent(id);
        }

        @TransactionalEventListener
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void onPlaced(Integer id) {
            insert(id + EVENT, Point.BEFORE_EVENT, Point.IN_EVENT, Point.AFTER_EVENT);
        }

        private void insert(int row, Point before, Point inside, Point after) {
            Point reached = row % EVENT == CANCELLED_ORDER ? point : null;
            if (reached == before) {
                ledger.cancel();
            }
            database.update(ledger.insert(reached == inside ? row + " + " + ledger.gate() : row));
            if (reached == after) {
                ledger.cancel();
            }
        }
    }

    private interface Loop {
        void run(Orders orders, List<Integer> ids) throws Exception;
    }

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void a_loop_that_checks_for_cancellation_stores_no_further_orders_and_loses_no_event(Point point) throws Exception {
        List<Integer> rows = storedBy(point, (orders, ids) -> {
            for (int id : ids) {
                Context.current().throwIfCancelled();
                orders.place(id);
            }
        });

        assertThat(rows).contains(1, 2).allMatch(row -> row % EVENT <= CANCELLED_ORDER);
        assertThat(ordersWithoutEvents(rows)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_loop_that_ignores_cancellation_and_failures_loses_no_event(Point point) throws Exception {
        List<Integer> rows = storedBy(point, (orders, ids) -> ids.forEach(id -> {
            var _ = catchThrowable(() -> orders.place(id));
        }));

        assertThat(rows).contains(1, 2);
        assertThat(rows.contains(CANCELLED_ORDER)).isEqualTo(point.compareTo(Point.BEFORE_EVENT) >= 0);
        assertThat(ordersWithoutEvents(rows)).isEmpty();
    }

    private List<Integer> storedBy(Point point, Loop loop) throws Exception {
        try (var ledger = new Ledger(Product.POSTGRESQL, directory); var context = new AnnotationConfigApplicationContext()) {
            DataSource source = CancellableJdbc.wrap(ledger.driver()); // unpooled, because the listener needs a second connection
            context.register(Application.class, Starter.CONFIGURATION);
            context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
            context.registerBean(Orders.class, () -> new Orders(source, context, ledger, point));
            context.refresh();

            List<Integer> ids = IntStream.rangeClosed(1, 10).boxed().toList();
            ledger.run(AtGate.FINISHES, () -> loop.run(context.getBean(Orders.class), ids));

            return ledger.rows();
        }
    }

    private static List<Integer> ordersWithoutEvents(List<Integer> rows) {
        return rows.stream().filter(row -> row < EVENT && !rows.contains(row + EVENT)).toList();
    }
}
