package dev.braid.pipeline.ownership;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Records every result of one pipeline run: which stage produced it, whether user code received it, and which handler discarded it.
 *
 * <p>A result is a row in a numbered table. A stage that transforms results writes to the next table, and all tables use the same IDs.
 */
final class Ledger {

    /** The placeholder that a function emits after it has consumed a result. */
    static final String USED = "used";

    private static final String ROW = "row ";

    private final Kind kind;
    private final Map<Key, Row> rows = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final int[] sizes = new int[4];
    private int calls;

    /** The type of the results, and where their discard handler is configured. */
    enum Kind {
        OBJECTS,
        LARGE_IDS,

        /** IDs small enough for the JDK's box cache. Equal IDs are then the same object, even if one of them is a source element. */
        SMALL_IDS,
        STRINGS,
        RECORDS,

        /** Objects that are all equal, and whose keys differ. */
        KEYS,
        RELEASED_OBJECTS,
        RELEASED_IDS,
        RELEASED_BY_UNDER,
        CLOSED_BY_ANOTHER_STAGE;

        /** Returns whether the handler undoes a result, rather than releasing it. */
        boolean undoes() {
            return compareTo(RELEASED_OBJECTS) < 0;
        }
    }

    private record Key(int table, long id) {}

    private record RowId(long id) {}

    private record Hold(long id) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Hold;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    private final class Row implements AutoCloseable {

        private final Key key;
        private final Object producer;
        private boolean received;
        private int discarded;

        /** For each stage that skips elements, how often the row has entered it, minus how often the row has left it. */
        private final Map<Object, Integer> skips = new HashMap<>();

        Row(Key key, Object producer) {
            this.key = key;
            this.producer = producer;
        }

        @Override
        public void close() {
            synchronized (Ledger.this) {
                discarded++;
            }
        }

        @Override
        public String toString() {
            return key + (received ? " was received and" : " was not received, and") + " discarded " + discarded + " times";
        }
    }

    /** A parallel stage that inserts rows. */
    final class Producer {

        private final int table;

        Producer(int table) {
            this.table = table;
        }

        FanOut policy() {
            FanOut policy = FanOut.limit(3);
            return switch (kind) {
                case OBJECTS -> policy.handlingDiscarded(Row.class, this::undo);
                case LARGE_IDS, SMALL_IDS -> policy.handlingDiscarded(Long.class, this::undo);
                case STRINGS -> policy.handlingDiscarded(String.class, this::undo);
                case RECORDS -> policy.handlingDiscarded(RowId.class, this::undo);
                case KEYS -> policy.handlingDiscarded(Hold.class, Hold::id, this::undo);
                case RELEASED_OBJECTS -> policy.closingDiscarded(Row.class, this::undo);
                case RELEASED_IDS -> policy.closingDiscarded(Long.class, this::undo);
                case RELEASED_BY_UNDER, CLOSED_BY_ANOTHER_STAGE -> policy;
            };
        }

        Object insert() {
            synchronized (Ledger.this) {
                var row = new Row(new Key(table, firstId() + ++sizes[table]), this);
                rows.put(row.key, row);
                return switch (kind) {
                    case LARGE_IDS, SMALL_IDS, RELEASED_IDS -> row.key.id;
                    case STRINGS -> ROW + row.key.id;
                    case RECORDS -> new RowId(row.key.id);
                    case KEYS -> new Hold(row.key.id);
                    default -> row;
                };
            }
        }

        private void undo(Object result) {
            synchronized (Ledger.this) {
                Row row = idOf(result) instanceof Long id ? rows.get(new Key(table, id)) : (Row) result;
                if (row == null || row.producer != this) {
                    faults.add("a handler of table " + table + " got another stage's result: " + result);
                } else {
                    row.close();
                }
            }
        }
    }

    Ledger(Kind kind) {
        this.kind = kind;
    }

    /** Returns the ID that precedes the first row's ID. Sources start at this value, so that their elements collide with row IDs. */
    long firstId() {
        return kind == Kind.SMALL_IDS ? 0 : 7000;
    }

    /** Adds the discard handlers that are configured outside the producing stages. */
    Pipeline<Object> withOuterHandlers(Pipeline<Object> pipeline) {
        return switch (kind) {
            case OBJECTS, LARGE_IDS, SMALL_IDS, STRINGS, RECORDS, KEYS, RELEASED_OBJECTS, RELEASED_IDS -> pipeline;
            case RELEASED_BY_UNDER -> pipeline.under(FanOut.unlimited().closingDiscarded(Row.class, Row::close));
            case CLOSED_BY_ANOTHER_STAGE -> pipeline.concat(Pipeline.empty().parallel(FanOut.limit(1).closingDiscarded(), none -> none));
        };
    }

    /** Records that user code has kept or consumed an element, including any results inside the element. Returns {@link #USED}. */
    synchronized Object receive(int table, Object element) {
        forEachRow(table, element, row -> row.received = true);
        return USED;
    }

    /** Records that an element has entered (1) or left (-1) a stage that skips elements. */
    synchronized void addSkips(Object stage, int table, Object element, int change) {
        forEachRow(table, element, row -> row.skips.merge(stage, change, Integer::sum));
    }

    /** Returns the row's ID if {@code element} is a result that contains one, and otherwise the element itself. */
    private static Object idOf(Object element) {
        return switch (element) {
            case String text when text.startsWith(ROW) -> Long.valueOf(text.substring(ROW.length()));
            case RowId(long id) -> id;
            case Hold(long id) -> id;
            default -> element;
        };
    }

    private void forEachRow(int table, Object element, Consumer<Row> action) {
        switch (idOf(element)) {
            case Row row -> action.accept(row);
            case Long id -> forEachRow(table, Objects.<Object>requireNonNullElse(rows.get(new Key(table, id)), "unknown ID " + id), action);
            case List<?> list -> list.forEach(each -> forEachRow(table, each, action));
            case Outcome.Success<?>(var value, _) -> forEachRow(table, value, action);
            case Outcome.Failure<?> _ -> {}
            default -> {
                if (!element.equals(USED)) {
                    faults.add("user code got " + element);
                }
            }
        }
    }

    /** Records that {@code count()} is about to count an element. Only its own stage or the pipeline may release it afterward. */
    void count(int table, Object element) {
        if (kind.undoes() || kind == Kind.CLOSED_BY_ANOTHER_STAGE) {
            receive(table, element);
        }
    }

    /** The undo action of a parallel sink, which has no results of its own. */
    synchronized void discardInSink(Object result) {
        faults.add("the sink's handler got " + result);
    }

    /** Returns a number that grows with each call, for functions that treat some elements differently. */
    synchronized int nextCall() {
        return ++calls;
    }

    /** Checks that every result so far has been either received or discarded exactly once, unless a stage has skipped it. */
    synchronized void check(String when) {
        rows.values().stream().filter(this::hasWrongOwner).forEach(row -> faults.add(when + ": " + row));
    }

    /** A row that never came out of a skipping stage may also have been left behind inside it, so it may or may not be undone. */
    private boolean hasWrongOwner(Row row) {
        boolean mayBeSkipped = kind.undoes() && row.skips.values().stream().anyMatch(count -> count > 0);
        return row.discarded != (row.received ? 0 : 1) && !(mayBeSkipped && row.discarded == 0);
    }

    synchronized int discarded() {
        return rows.values().stream().mapToInt(row -> row.discarded).sum();
    }

    synchronized int size() {
        return rows.size();
    }

    synchronized List<String> faults() {
        return List.copyOf(faults);
    }
}
