package dev.braid.spring;

import dev.braid.Propagator;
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
final class LocalePropagator implements Propagator {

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
    private record LocaleSnapshot(boolean known, @Nullable Locale locale, @Nullable TimeZone timeZone) implements Snapshot, Serializable {

        private static final long serialVersionUID = 1;

        @Override
        public Restore set() {
            LocaleContext before = LocaleContextHolder.getLocaleContext();
            LocaleContextHolder.setLocaleContext(known ? new SimpleTimeZoneAwareLocaleContext(locale, timeZone) : null);
            return () -> LocaleContextHolder.setLocaleContext(before);
        }
    }

    private static @Nullable TimeZone timeZone(LocaleContext caller) {
        return caller instanceof TimeZoneAwareLocaleContext aware ? aware.getTimeZone() : null;
    }

    @Override
    public String toString() {
        return "locale";
    }
}
