package dev.braid.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Lets {@link SpringPropagators} find its optional libraries in a native image, where an unregistered class counts as missing. */
final class PropagationHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        for (String type : List.of(SpringPropagators.SPAN, SpringPropagators.REQUEST_HOLDER)) {
            hints.reflection().registerTypeIfPresent(loader, type);
        }
    }
}
