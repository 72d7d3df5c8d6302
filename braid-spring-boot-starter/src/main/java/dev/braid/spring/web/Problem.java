package dev.braid.spring.web;

import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * The content of an error response, in Spring MVC or WebFlux.
 *
 * @param status the HTTP status
 * @param detail the message for the client, which must not contain characters that require JSON escaping
 */
record Problem(int status, String detail) {

    private static final List<MediaType> OFFERED =
            List.of(MediaType.TEXT_HTML, MediaType.APPLICATION_JSON, MediaType.APPLICATION_PROBLEM_JSON);

    /** Returns the RFC 9457 Problem Details document. */
    String toJson() {
        HttpStatus known = HttpStatus.resolve(status);
        String title = known == null ? "" : "\"title\":\"" + known.getReasonPhrase() + "\",";
        return "{" + title + "\"status\":" + status + ",\"detail\":\"" + detail + "\"}";
    }

    /** Returns whether the client prefers HTML to JSON. If their quality values are equal, the type listed first wins. */
    static boolean prefersHtml(List<String> acceptHeaders) {
        try {
            return MediaType.parseMediaTypes(acceptHeaders).stream()
                    .filter(type -> type.getQualityValue() > 0 && OFFERED.stream().anyMatch(type::includes))
                    .reduce((best, next) -> next.getQualityValue() > best.getQualityValue() ? next : best)
                    .filter(MediaType.TEXT_HTML::equalsTypeAndSubtype)
                    .isPresent();
        } catch (InvalidMediaTypeException e) {
            return false;
        }
    }
}
