package dev.braid.test.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method, or all test methods of a class, in {@linkplain dev.braid.test.VirtualTime virtual time}, including parameterized and
 * repeated ones. Each invocation has its own seed, which a failure names. {@code @BeforeEach} and {@code @AfterEach} methods run in real
 * time.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(BraidExtension.class)
public @interface InVirtualTime {}
