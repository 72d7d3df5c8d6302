package dev.braid.test.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a method as a test that runs in {@linkplain dev.braid.test.VirtualTime virtual time}. Use it instead of {@code @Test}.
 *
 * <p>The test runs once per schedule, each time with a new test instance and its own {@code @BeforeEach} calls. After a failure, the
 * remaining schedules are skipped. If the {@code braid.seed} system property is set, the test runs once, with that seed.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SchedulesProvider.class)
public @interface VirtualTimeTest {

    /** Returns the number of schedules (thread interleavings) to run, which must be at least 1. */
    int schedules() default 1;
}
