package dev.braid.internal.jdbc;

import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a session must be evicted because it may hold locks or settings that no rollback undoes. Like its connection, this object
 * is used by one thread at a time.
 */
final class SessionState {

    private static final Pattern SELECTS_SCHEMA = Pattern.compile("(?im)set_config\\('search_path'.*\\bfalse\\b"
            + "|(^|;|\\*/)\\s*(use|(reset|discard)\\s+all|(re)?set\\s+(session\\s+)?(search_path|schema))\\b");

    /**
     * Whether the borrower has selected a schema or catalog, and whether a cancellation may have kept the borrower from restoring the
     * original.
     */
    private boolean schemaSelected;
    private boolean schemaAbandoned;

    /** Whether the borrower may have taken a lock or changed a setting. The borrower's cleanup code has to undo such changes. */
    private boolean changed;

    /** Null until the borrower executes SQL that may acquire a resource. */
    private @Nullable Map<SessionResource, Long> held;

    /**
     * Whether a call has failed because of a cancellation. The exception may have skipped code that releases a resource, unless that code
     * is in a {@code finally} block.
     */
    private boolean cutShort;

    /** Whether cleanup code has failed, or a statement with unknown effects was stopped. */
    private boolean tainted;

    void onChanged() {
        changed = true;
    }

    /** Called when the borrower selects a schema. Every selection after the first is assumed to restore the original schema. */
    void onSchemaSelected() {
        schemaAbandoned = !schemaSelected && Thread.currentThread().isInterrupted();
        schemaSelected = true;
    }

    void abandonSchema() {
        schemaAbandoned = schemaSelected;
    }

    boolean isSchemaAbandoned() {
        return schemaAbandoned;
    }

    void afterExecuted(SqlText sql) {
        for (String entry : sql.resourceEntries()) {
            if (SELECTS_SCHEMA.matcher(entry).find()) {
                onSchemaSelected();
            }
            if (held == null) {
                held = new EnumMap<>(SessionResource.class);
            }
            for (SessionResource resource : SessionResource.values()) {
                held.put(resource, resource.heldAfter(entry, held.getOrDefault(resource, 0L)));
            }
        }
    }

    void onCutShort() {
        cutShort = true;
        abandonSchema();
    }

    /** Called when an exception may skip the rest of a {@code finally} block. */
    void onCleanupSkipped() {
        tainted |= changed;
    }

    void taint() {
        tainted = true;
    }

    boolean mustBeEvicted() {
        return tainted || (cutShort && held != null && held.values().stream().anyMatch(count -> count > 0));
    }
}
