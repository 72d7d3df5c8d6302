package dev.braid.databases;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.ConnectionFactory;

/** Connection pools. Each has one connection and validates it as little as possible, so a borrower finds what the last one left. */
enum Pool {
    HIKARI,
    DBCP,
    TOMCAT;

    interface Shutdown {
        void run() throws SQLException;
    }

    record Open(DataSource source, Shutdown shutdown) implements AutoCloseable {
        @Override
        public void close() throws SQLException {
            shutdown.run();
        }
    }

    Open open(DataSource driver) {
        return switch (this) {
            case HIKARI -> {
                var pool = new HikariDataSource();
                pool.setDataSource(driver);
                pool.setMaximumPoolSize(1);
                pool.setConnectionTimeout(0);
                pool.setValidationTimeout(600_000);
                yield new Open(pool, pool::close);
            }
            case DBCP -> {
                var pool = new BasicDataSource() {
                    @Override
                    protected ConnectionFactory createConnectionFactory() {
                        return driver::getConnection;
                    }
                };
                pool.setMaxTotal(1);
                pool.setTestOnBorrow(false);
                yield new Open(pool, pool::close);
            }
            case TOMCAT -> {
                var pool = new org.apache.tomcat.jdbc.pool.DataSource();
                pool.setDataSource(driver);
                pool.setInitialSize(1);
                pool.setMinIdle(1);
                pool.setMaxIdle(1);
                pool.setMaxActive(1);
                pool.setMaxWait(-1);
                pool.setJmxEnabled(false);
                yield new Open(pool, pool::close);
            }
        };
    }
}
