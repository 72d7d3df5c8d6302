package dev.braid.databases;

import dev.braid.fixtures.database.Database;
import java.util.List;

/**
 * The SQL and connection options that differ between database servers.
 *
 * @param endlessQuery blocks for a day
 * @param endlessRows returns enough rows to flush the server's buffer, and then blocks for a day
 * @param itemTable creates the table that tasks write to
 * @param blockCommits lets new items be inserted but not committed, until the connection that ran this SQL closes
 * @param urlOptions options that keep the driver's cancel requests from timing out
 */
record Dialect(
        String sessionId,
        String killSession,
        String sleepingSessions,
        String endlessQuery,
        String endlessRows,
        String itemTable,
        List<String> blockCommits,
        String urlOptions) {

    static Dialect of(Database database) {
        return switch (database) {
            case POSTGRESQL -> new Dialect(
                    "select pg_backend_pid()",
                    "select pg_terminate_backend(%s)",
                    "select pid from pg_stat_activity where wait_event = 'PgSleep'",
                    "select pg_sleep(86400)",
                    "select repeat('x', 1000), pg_sleep(case when n > 100 then 86400 else 0 end) from generate_series(1, 200) n",
                    "create table item (id int primary key, gate int default 3 references gate deferrable initially deferred)",
                    List.of("begin", "select * from gate where id = 3 for update"),
                    "&cancelSignalTimeout=3600");
            case MARIADB -> new Dialect(
                    "select connection_id()",
                    "kill %s",
                    "select id from information_schema.processlist where state = 'User sleep'",
                    "select sleep(86400)",
                    "select repeat('x', 1000), sleep(if(seq > 100, 86400, 0)) from seq_1_to_200",
                    "create table item (id int primary key)",
                    List.of("backup stage start", "backup stage block_commit"),
                    "&connectTimeout=3600000");
        };
    }
}
