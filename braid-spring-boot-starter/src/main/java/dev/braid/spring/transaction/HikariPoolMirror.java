package dev.braid.spring.transaction;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Copies the private field {@code pool} of a {@code HikariDataSource} to its proxy, whose own fields are all null. Spring Boot reads that
 * field by reflection for {@code jdbc.connections.active} and {@code .idle}, and does not unwrap a proxy that has the pool's class. A
 * {@code DataSourcePoolMetadataProvider} would not help applications that create a {@code HikariDataSourcePoolMetadata} themselves.
 *
 * @param field the {@code pool} field, or null if the data source is not a {@code HikariDataSource}
 */
record HikariPoolMirror(@Nullable Field field) {

    static final String DATA_SOURCE = "com.zaxxer.hikari.HikariDataSource";
    static final String FIELD = "pool";

    static HikariPoolMirror of(Class<?> sourceType) {
        Class<?> type = sourceType;
        while (type != null && !type.getName().equals(DATA_SOURCE)) {
            type = type.getSuperclass();
        }
        Field field = type == null ? null : ReflectionUtils.findField(type, FIELD);
        return new HikariPoolMirror(field != null && field.trySetAccessible() ? field : null);
    }

    /**
     * Copies the field if the proxy does not have it yet. HikariCP sets it only once, in the constructor or on the first connection
     * request.
     */
    void copy(Object source, Object proxy) {
        if (field != null && ReflectionUtils.getField(field, proxy) == null) {
            Object pool = ReflectionUtils.getField(field, source);
            if (pool != null) {
                ReflectionUtils.setField(field, proxy, pool);
            }
        }
    }
}
