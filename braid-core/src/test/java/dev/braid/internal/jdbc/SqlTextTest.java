package dev.braid.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"select", "SELECT*FROM t", "\n (select 1) union (select 2)", "-- a\r\n/* b */ With t as (select 1) table t"})
    void a_query_is_recognized_after_comments_and_parentheses(String sql) {
        assertThat(new SqlText(sql).startsWith(SqlKind.QUERY)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/* commit", "-- select", "commit_order 7", "selection", "insert into t select 1", "/* end */ call f()"})
    void a_keyword_counts_only_if_it_is_the_whole_first_word_of_the_statement(String sql) {
        assertThat(new SqlText(sql).startsWith(SqlKind.QUERY)).isFalse();
        assertThat(new SqlText(sql).endsTransaction()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "select 1;", "select 1; ; -- done", "/* insert Order; */ INSERT INTO t VALUES (?)", "# a; b\ndelete from t", "\uFEFFselect 1",
        "select 'a;b', 'it''s; commit', \"c;d\", `e;f`", "select $$a;b$$, $x$ $$; $x$, $1", "select 1 -- a; b\r\nfrom t",
        "select a from t where a like ? escape '\\';", "merge into t using u on 1 = 1"
    })
    void a_single_query_or_dml_statement_is_ordinary(String sql) {
        assertThat(new SqlText(sql).isOrdinary()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "select 1; select 2", "call f()", "{? = call f()}", "do $$ begin end $$", "create table t (a int)", "set role admin",
        "select 'it\\'s'; begin; select 'it\\'s'", "select 1 # it's\n; begin", "select a$b$; begin; select a$b$", "/*! do */ (select 1)"
    })
    void scripts_and_ambiguous_or_unknown_statements_are_not_ordinary(String sql) {
        assertThat(new SqlText(sql).isOrdinary()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BEGIN IMMEDIATE                                       | BEGIN
            start /* now */ transaction read only                 | BEGIN
            SET @@session.autocommit=0                            | BEGIN
            begin transfer(); end;                                | CALL, OTHER
            begin; update t set a = 1; end                        | BEGIN, DML, COMMIT
            create trigger r insert on t begin select 1; end      | OTHER, OTHER
            commit work and chain                                 | COMMIT, BEGIN
            rollback work and no chain                            | ROLLBACK
            ROLLBACK WORK TO SAVEPOINT a                          | ROLLBACK_TO_SAVEPOINT
            rollback tran a                                       | ROLLBACK_TO_SAVEPOINT
            xa start 'a'; xa end 'a'; xa prepare 'a'              | BEGIN, XA, COMMIT
            prepare q as select 1                                 | OTHER
            """)
    void transaction_boundaries_are_recognized(String sql, String kinds) {
        assertThat(new SqlText(sql).kinds()).hasToString("[" + kinds + "]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /* load Owner */ select o1_0.id from owners o1_0 left join (pets p join types t on t.id=p.type) on o1_0.id=? | true
            SELECT COUNT(*), coalesce(sum (a), 0) FROM t WHERE a IN (?, ?) AND NOT (b = 1) AND EXISTS(SELECT 1 FROM u)   | true
            select pg_advisory_unlock(id) from job                                                                       | false
            select app.count_down(1) from dual                                                                           | false
            select "Release"(id) from job                                                                                | false
            select libéré(id) from job                                                                                   | false
            select @tenant := null                                                                                       | false
            select a from t; select b from t                                                                             | false
            delete from t                                                                                                | false
            with gone as (delete from t returning a) select a from gone                                                  | false
            with old as (select a from t) update u set a = 1 from old                                                    | false
            with done as ( /* job */ update t set a = 1 returning a) select a from done                                  | false
            select a into archive from t                                                                                 | false
            select a from t where a in (1, 2) for update                                                                 | true
            """)
    void onlyReadsTables_is_false_for_writes_scripts_and_calls_to_unknown_functions(String sql, boolean expected) {
        assertThat(new SqlText(sql).onlyReadsTables()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            insert into t values (1, (select max(a) from u))                  | true
            REPLACE t SET a = ( /* lookup */ Select 1)                        | true
            start transaction; insert into t values ((select 1)); commit      | true
            insert into t (selected) select a from u                          | false
            update t set a = (select 1)                                       | false
            """)
    void an_insert_with_a_subquery_is_recognized(String sql, boolean expected) {
        assertThat(new SqlText(sql).mayYieldSubquery()).isEqualTo(expected);
        assertThat(new SqlText("delete from t").append(sql).append("insert into t values (1)").mayYieldSubquery()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SET search_path TO acme                    | true
            use acme                                   | true
            select set_config(?, ?, false)             | true
            select set_config(?, ?, true), a from t    | false
            update t /* release it */ set a = 1        | false
            """)
    void a_statement_that_only_changes_a_setting_is_recognized(String sql, boolean expected) {
        assertThat(new SqlText(sql).changesSetting()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            select a from t for update                             | true  | true
            with u as (select 1) select updated from u for update  | true  | true
            set @a = @@sort_buffer_size; select 1; set @a = null   | true  | true
            show tables                                            | true  | true
            /* raise */ UPDATE t SET a = 1                         | false | true
            with u as (select 1) delete from t                     | false | true
            select 1; insert into t values (1)                     | false | true
            update t set a = 1; commit; update t set a = 2         | false | false
            set autocommit = 1; update t set a = 1                 | false | false
            set statement max_statement_time = 9 for delete from t | false | false
            {call raise_prices()}                                  | false | false
            load data infile 'a' into table t                      | false | false
            repair table t                                         | false | false
            /*! delete from t */                                   | false | false
            """)
    void writes_and_statements_that_may_commit_are_recognized(String sql, boolean isFreeOfWrites, boolean staysInTransaction) {
        var text = new SqlText(sql);

        assertThat(!text.mayCommit() && !text.mayWriteRows()).isEqualTo(isFreeOfWrites);
        assertThat(!text.mayCommit()).isEqualTo(staysInTransaction);
    }

    @Test
    void a_batch_is_ordinary_if_all_its_entries_are_ordinary() {
        assertThat(new SqlText("insert").append("update").isOrdinary()).isTrue();
        assertThat(new SqlText("insert").append("commit").append("update").isOrdinary()).isFalse();
    }
}
