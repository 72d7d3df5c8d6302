package dev.braid.spring.actuate;

import java.util.Map;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Looks up the CSRF token header that the live dashboard must send for Spring Security to accept its requests. */
final class CsrfHeader {

    private static final boolean IS_SECURED = isPresent("org.springframework.security.web.csrf.CsrfToken")
            && isPresent("org.springframework.web.context.request.RequestContextHolder");

    private CsrfHeader() {}

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, CsrfHeader.class.getClassLoader());
    }

    /** Returns the CSRF header name and token for the current request, or an empty map if the request has no token. */
    static Map<String, String> ofCurrentRequest() {
        return IS_SECURED ? Finder.find() : Map.of();
    }

    /** Isolates the references to Spring Security, which may be missing from the class path. */
    private static final class Finder {

        static Map<String, String> find() {
            RequestAttributes request = RequestContextHolder.getRequestAttributes();
            return request != null
                            && request.getAttribute(CsrfToken.class.getName(), RequestAttributes.SCOPE_REQUEST) instanceof CsrfToken token
                    ? Map.of(token.getHeaderName(), token.getToken())
                    : Map.of();
        }
    }
}
