package dev.braid.spring;

import dev.braid.FanOut;

/**
 * A callback that customizes the policies created from configuration properties, for example to add an observer. Declare it as a bean.
 * Multiple customizers are applied in Spring's usual bean order.
 */
@FunctionalInterface
public interface FanOutCustomizer {

    /**
     * Returns the policy to use in place of {@code policy}.
     *
     * @param name the policy's bean name
     */
    FanOut customize(String name, FanOut policy);
}
