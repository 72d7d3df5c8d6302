package dev.braid.databases;

import com.mchange.v2.c3p0.DataSources;
import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.ConnectionFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The connection pools under test. Each holds a single connection and validates it as little as possible, so that a borrower sees any state
 * left by the previous borrower.
 */
enum Pool {
    HIKARI,
    DBCP,
    TOMCAT,
    C3P0,
    AGROAL;

    interface Shutdown {
        void run() throws SQLException;
    }

    record Open(DataSource source, Shutdown shutdown) implements AutoCloseable {
        @Override
        public void close() throws SQLException {
            shutdown.run();
        }
    }

    Open open(DataSource driver) throws SQLException {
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
            case C3P0 -> {
                DataSource pool = DataSources.pooledDataSource(
                        driver, Map.of("initialPoolSize", 1, "minPoolSize", 1, "maxPoolSize", 1, "acquireIncrement", 1));
                yield new Open(pool, () -> DataSources.destroy(pool));
            }
            case AGROAL -> openAgroal(driver);
        };
    }

    /**
     * Opens an Agroal pool. Agroal instantiates its data source reflectively on the calling thread, so the driver is passed in a scoped
     * value. No exception sorter is configured, so the pool never evicts a connection by itself.
     */
    private static Open openAgroal(DataSource driver) throws SQLException {
        var configuration = new AgroalDataSourceConfigurationSupplier().connectionPoolConfiguration(pool -> pool
                .maxSize(1)
                .connectionFactoryConfiguration(factory -> factory.connectionProviderClass(AgroalSource.class)));
        AgroalDataSource pool = ScopedValue.where(AgroalSource.DRIVER, driver).call(() -> AgroalDataSource.from(configuration));
        return new Open(pool, pool::close);
    }

    public static final class AgroalSource extends DelegatingDataSource {

        private static final ScopedValue<DataSource> DRIVER = ScopedValue.newInstance();

        public AgroalSource() {
            super(DRIVER.get());
        }

        @Override
        public void setLoginTimeout(int seconds) {} // DriverManagerDataSource would throw
    }
}
