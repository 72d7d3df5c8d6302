package dev.braid.test.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the tasks of a test method, or of every test method in a class, on the {@linkplain dev.braid.test.CallerThread calling thread}, so
 * that the tasks see the test's mocks and transaction. Tasks started by {@code @BeforeEach} and {@code @AfterEach} methods or by dynamic
 * tests still run on their own threads.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(CallerThreadExtension.class)
public @interface InCallerThread {}
