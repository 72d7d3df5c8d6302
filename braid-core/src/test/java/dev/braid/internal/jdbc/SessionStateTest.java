package dev.braid.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionStateTest {

    private final SessionState session = new SessionState();

    @ParameterizedTest
    @ValueSource(strings = {
        "select pg_advisory_lock(7)", "select pg_try_advisory_lock_shared (?, ?) from job", "SELECT GET_LOCK('job', 10)",
        "/* report */ create temp table t as select 1", "SET FOREIGN_KEY_CHECKS=0", "set autocommit = 0", "USE acme", "{call login(?)}",
        "alter session set current_schema = acme", "select set_config(?, ?, false) from tenant", "update t set a = (@a := a + 1)",
        "select a into @a from t", "SELECT a INTO #scratch FROM t", "select 1; set role clerk", "select app.set_tenant(?)",
        "set local a = 1; set b = 1", "prepare q as select 1", "exec sp_set_session_context 'tenant', 7"
    })
    void sql_that_may_change_the_session_is_remembered(String sql) {
        execute(new SqlText(sql));
        execute(new SqlText("select 1"));

        assertThat(session.isChangedBySql(() -> true)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "select pg_advisory_xact_lock(hashtext(?))", "select widget_lock, release_lock_at from t for update skip locked", "select now()",
        "select set_config('search_path', 'acme', true)", "insert into log (text) values ('lock table t write')", "select nextval('s')",
        "update t set mail = 'a@b'", "select date_trunc('day', at) from app_config", "insert into t values (1); delete from t", "begin",
        "savepoint a", "release savepoint a", "rollback to savepoint a", "commit"
    })
    void ordinary_sql_does_not_change_the_session(String sql) {
        execute(new SqlText(sql));

        assertThat(session.isChangedBySql(() -> false)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set local search_path = acme", "SET TRANSACTION READ ONLY", "set constraints all deferred", "lock table t"})
    void a_local_setting_changes_the_session_unless_the_database_ties_it_to_the_transaction(String sql) {
        execute(new SqlText(sql));

        assertThat(session.isChangedBySql(() -> true)).isFalse();
        assertThat(session.isChangedBySql(() -> false)).isTrue();
    }

    @Test
    void a_function_that_has_not_returned_does_not_change_the_session() {
        session.beforeExecuting(new SqlText("select slow_report(?)"));

        assertThat(session.isChangedBySql(() -> false)).isFalse();
    }

    @Test
    void any_entry_of_a_batch_can_change_the_session() {
        execute(new SqlText("insert into t values (1)").append("select get_lock('job', 1)").append("delete from t"));

        assertThat(session.isChangedBySql(() -> true)).isTrue();
    }

    private void execute(SqlText sql) {
        session.beforeExecuting(sql);
        session.afterExecuted(sql);
    }
}
