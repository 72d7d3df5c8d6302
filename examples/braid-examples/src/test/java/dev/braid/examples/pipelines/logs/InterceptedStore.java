package dev.braid.examples.pipelines.logs;

import dev.braid.Context;
import dev.braid.TaskFunction;
import java.sql.SQLException;
import java.util.List;

/** A table whose upserts go through a test's function. */
record InterceptedStore(HitTable table, TaskFunction<List<Hit>, Integer, SQLException> onUpsert) implements HitStore {

    @Override
    public int upsert(List<Hit> hits) throws SQLException {
        return Context.callUnchecked(() -> onUpsert.apply(hits));
    }

    @Override
    public void deleteOtherVersions(List<LogFile> logs) throws SQLException {
        table.deleteOtherVersions(logs);
    }
}
