package dev.braid.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SessionStateTest {

    private final SessionState session = new SessionState();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            select pg_advisory_lock(7)                   | select pg_advisory_unlock(7)
            select pg_try_advisory_lock_shared (?, ?)    | SELECT pg_catalog.pg_advisory_unlock_all()
            SELECT GET_LOCK('job', 10)                   | DO RELEASE_LOCK('job')
            LOCK TABLES a WRITE, b READ                  | UNLOCK TABLES
            /* report */ create temp table t as select 1 | drop table t
            CREATE TEMPORARY TABLE t (a int)             | DROP TEMPORARY TABLE IF EXISTS t
            SET FOREIGN_KEY_CHECKS=0                     | set @@foreign_key_checks = @saved
            """)
    void after_a_cancellation_a_session_must_be_evicted_unless_it_releases_its_resource(String acquire, String release) {
        session.afterExecuted(new SqlText(acquire));
        assertThat(session.mustBeEvicted()).isFalse();

        session.onCutShort();
        assertThat(session.mustBeEvicted()).isTrue();

        session.afterExecuted(new SqlText(release));
        assertThat(session.mustBeEvicted()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "select pg_advisory_xact_lock(7)", "select widget_lock, release_lock_at from t for update skip locked",
        "lock table t in exclusive mode", "create temporary table  if not exists t (a int)", "create temp table t (a int) on commit drop",
        "set local search_path = acme", "select set_config('search_path', 'acme', true)",
        "set local lock_timeout = 1", "set foreign_key_checks = 1",
        "insert into log values ('lock table t write')"
    })
    void sql_that_acquires_no_session_resource_does_not_cause_an_eviction(String sql) {
        session.afterExecuted(new SqlText(sql));
        session.onCutShort();

        assertThat(session.mustBeEvicted()).isFalse();
        assertThat(session.isSchemaAbandoned()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            set search_path = acme                     | RESET search_path
            /* tenant */ SET SESSION SCHEMA 'acme'     | reset all
            set role clerk; set search_path to acme    | set search_path to public
            select set_config('search_path', ?, false) | DISCARD ALL
            USE acme                                   | use shop
            """)
    void after_a_cancellation_a_selected_schema_counts_as_abandoned_until_it_is_reset(String select, String reset) {
        session.afterExecuted(new SqlText(select));
        assertThat(session.isSchemaAbandoned()).isFalse();

        session.onCutShort();
        assertThat(session.isSchemaAbandoned()).isTrue();

        session.afterExecuted(new SqlText(reset));
        assertThat(session.isSchemaAbandoned()).isFalse();
    }

    @Test
    void releasing_one_kind_of_resource_does_not_release_another() {
        session.afterExecuted(new SqlText("insert into t values (1)").append("select get_lock('job', 1)").append("drop table t"));
        session.onCutShort();

        assertThat(session.mustBeEvicted()).isTrue();
    }
}
