package dev.braid.examples.pipelines.logs;

import java.sql.SQLException;
import java.util.List;

/** The destination of an import. Both methods are idempotent. */
interface HitStore {

    /** Stores the hits in one transaction, and returns their number. A hit replaces any row with the same file name and line number. */
    int upsert(List<Hit> hits) throws SQLException;

    /** Deletes the rows that came from files with the same names as {@code logs}, but different checksums. */
    void deleteOtherVersions(List<LogFile> logs) throws SQLException;
}
