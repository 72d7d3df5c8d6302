package dev.braid.test.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method, or every test method in a class, in {@linkplain dev.braid.test.VirtualTime virtual time}. Parameterized and repeated
 * tests are supported. Each invocation gets its own seed, which is reported on failure. {@code @BeforeEach} and {@code @AfterEach} methods
 * run in real time, as do dynamic tests, so create executors and contexts in the test method.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(BraidExtension.class)
public @interface InVirtualTime {}
