package dev.braid.internal.jdbc;

import java.util.regex.Pattern;

/**
 * A resource that an SQL statement acquires for the session. Unless released, the resource harms the pool's next borrower. Most session
 * settings are not listed here, because many programs apply them for each borrower and never reset them.
 */
enum SessionResource {

    NAMED_LOCK(
            "(pg_(try_)?advisory_lock(_shared)?|get_lock)\\s*\\(",
            "(pg_advisory_unlock(_shared|_all)?|release_(lock|all_locks))\\s*\\("),

    /** MariaDB's table locks. PostgreSQL's table locks have no READ or WRITE mode, and last only as long as the transaction. */
    TABLE_LOCK("lock\\s+tables?\\s[^;]*\\s(read|write)\\b", "unlock\\s+table"),

    TEMPORARY_TABLE("create\\s+temp(orary)?\\s+table\\s++(?!if\\s|[^;]*on\\s+commit\\s+drop)", "drop\\s+(temporary\\s+)?table\\b"),

    DISABLED_FOREIGN_KEYS("foreign_key_checks\\s*=\\s*(0|off)", "foreign_key_checks\\s*=\\s*+(?!0|off)");

    private final Pattern acquisition;
    private final Pattern release;

    SessionResource(String acquisition, String release) {
        this.acquisition = Pattern.compile("(?i)\\b" + acquisition);
        this.release = Pattern.compile("(?i)\\b" + release);
    }

    boolean isUsedBy(String sql) {
        return acquisition.matcher(sql).find() || release.matcher(sql).find();
    }

    /** Returns how many resources of this kind a session holds after executing {@code sql}, given the previous count {@code before}. */
    long heldAfter(String sql, long before) {
        return Math.max(0, before + acquisition.matcher(sql).results().count() - release.matcher(sql).results().count());
    }
}
