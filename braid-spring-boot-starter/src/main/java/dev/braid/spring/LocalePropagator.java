package dev.braid.spring;

import dev.braid.internal.propagation.CopyingPropagator;
import java.io.Serializable;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.i18n.SimpleTimeZoneAwareLocaleContext;
import org.springframework.context.i18n.TimeZoneAwareLocaleContext;

/**
 * Propagates the caller's locale and time zone to tasks. The values are copied on the caller's thread, because Spring MVC's
 * {@link LocaleContext} reads the request on every access. A request is not thread-safe, and cannot be read after it has completed.
 */
final class LocalePropagator implements CopyingPropagator {

    @Override
    public Snapshot capture() {
        LocaleContext caller = LocaleContextHolder.getLocaleContext();
        return caller == null ? new LocaleSnapshot(false, null, null) : new LocaleSnapshot(true, caller.getLocale(), timeZone(caller));
    }

    /**
     * A thread's locale and time zone. The snapshot is serializable, so it also propagates to other cluster members.
     *
     * @param known whether the thread had a locale context
     */
    private record LocaleSnapshot(boolean known, @Nullable Locale locale, @Nullable TimeZone timeZone)
            implements ReceivedCopy, Serializable {

        private static final long serialVersionUID = 1;

        @Override
        public Restore set() {
            LocaleContext before = swap(known ? new SimpleTimeZoneAwareLocaleContext(locale, timeZone) : null);
            return () -> swap(before);
        }

        @Override
        public CopyingPropagator propagator() {
            return new LocalePropagator();
        }
    }

    /** Writes only if the context differs, because that costs several times as much as reading it. */
    private static @Nullable LocaleContext swap(@Nullable LocaleContext next) {
        LocaleContext before = LocaleContextHolder.getLocaleContext();
        if (before != next) {
            LocaleContextHolder.setLocaleContext(next);
        }
        return before;
    }

    private static @Nullable TimeZone timeZone(LocaleContext caller) {
        return caller instanceof TimeZoneAwareLocaleContext aware ? aware.getTimeZone() : null;
    }

    @Override
    public String toString() {
        return "locale";
    }
}
