package dev.braid.internal.context;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes the user information and the query from the URLs in a text.
 *
 * <p>People write passwords into URLs without escaping them, so a password may contain {@code /}, {@code ?}, {@code #} or {@code @}. But
 * paths contain {@code @} too. What tells them apart is the text before the first slash: in {@code app:pa/ss@db} it cannot be a host and a
 * port, and in {@code shop.example:8443/@ada} it clearly is. If it could be either, as in {@code app:12/34@db}, the doubtful part is
 * masked, so that the reader does not take the rest for the whole address.
 */
final class UrlSecrets {

    private static final Pattern AUTHORITY = Pattern.compile("(?:(?<user>[^/?#\\s]*)@)?(?<host>[^/?#\\s]*+)");
    private static final Pattern UP_TO_AT = Pattern.compile("(?:(?!://)[^@\\s\"])*+@");

    /** Hosts that are separated by commas, with optional ports and JDBC options. */
    private static final Pattern VALID_HOSTS = Pattern.compile("(?:(?:\\[[^]]*+]|[^:,;\"]++)(?::\\d{1,5}+)?(?:,|[;\"].*+|$))*+");

    private static final Pattern OBVIOUS_HOST = Pattern.compile("(?:localhost|\\[[^]]*+]|[\\w-]++(?:\\.[\\w-]++)++)(?::\\d++)?/");
    private static final Pattern WEB_SERVER = Pattern.compile("(?<=https?://)[\\w-]++:(?:80|443|[3-9]\\d{3})/");

    private static final Pattern QUERY = Pattern.compile("[?#]");
    private static final Pattern QUERY_OF_PATH = Pattern.compile("\\?[^\\s?=]+=");
    private static final Pattern PARAMETER = Pattern.compile("[?#&;][\\w.%\\[\\]-]++=");

    // Database URLs, such as jdbc:oracle:thin:scott/tiger@//db1/orders and jdbc:sqlserver://db1;user=sa;password=secret
    private static final Pattern DATABASE_USER = Pattern.compile("^(jdbc:\\w+:\\w+:)[^@]*@");
    private static final Pattern DATABASE_OPTIONS = Pattern.compile("[;?]");

    private UrlSecrets() {}

    /** Returns at most {@code length} characters of the stripped text. Cutting it off earlier could hide the end of a password. */
    static String strip(String text, int length) {
        String shown = stripUsers(text, length);
        if (shown.startsWith("jdbc:")) {
            return cut(DATABASE_USER.matcher(shown).replaceFirst("$1"), 0, DATABASE_OPTIONS);
        }
        int scheme = shown.indexOf("://");
        if (scheme >= 0) {
            return cut(shown, scheme, QUERY);
        }
        int mark = shown.indexOf('?');
        return mark < 0 ? shown : cut(shown, mark, QUERY_OF_PATH);
    }

    /** Like {@link #strip}, for a text that is known to be a URI, with or without a scheme. */
    static String stripFromUri(String uri, int length) {
        return cut(strip(uri, length), 0, QUERY);
    }

    private static String stripUsers(String text, int length) {
        var shown = new StringBuilder();
        int copied = 0;
        while (shown.length() < length) {
            int end = Math.min(text.length(), copied + length - shown.length());
            int authority = copied == 0 && text.startsWith("//") ? 2 : indexAfter(text, "://", copied, end);
            if (authority < 0) {
                return shown.append(text, copied, end).toString();
            }
            shown.append(text, copied, authority);
            copied = text.startsWith("file://", authority - "file://".length()) && text.startsWith(":/", authority + 1)
                    ? authority // a drive letter
                    : skipUser(text, authority, shown);
        }
        return shown.substring(0, length);
    }

    private static int indexAfter(String text, String part, int from, int to) {
        int index = text.indexOf(part, from, to);
        return index < 0 ? index : index + part.length();
    }

    /** Returns where the text continues after the user information at {@code start}, if any. Appends a mask if that is in doubt. */
    private static int skipUser(String text, int start, StringBuilder shown) {
        boolean hasColon = false;
        boolean inDoubt = false;
        int host = start;
        for (MatchResult authority; (authority = matchAt(AUTHORITY, text, host)) != null; ) {
            host = authority.start("host");
            hasColon |= authority.group().contains(":");
            MatchResult rest = hasColon ? matchAt(UP_TO_AT, text, authority.end()) : null;
            if (rest == null || matchAt(OBVIOUS_HOST, text, host) != null || matchAt(WEB_SERVER, text, host) != null) {
                break;
            }
            boolean mayBeHost = VALID_HOSTS.matcher(authority.group("host")).matches();
            if (PARAMETER.matcher(rest.group()).find()) {
                if (mayBeHost) {
                    break;
                }
                shown.append(Secrets.MASK); // what follows the @ may be the rest of a query
                return text.length();
            }
            inDoubt |= mayBeHost;
            host = rest.end();
        }
        shown.append(inDoubt ? Secrets.MASK + "@" : "");
        return host;
    }

    private static @Nullable MatchResult matchAt(Pattern pattern, String text, int index) {
        Matcher matcher = pattern.matcher(text).region(index, text.length()).useTransparentBounds(true);
        return matcher.lookingAt() ? matcher : null;
    }

    private static String cut(String text, int from, Pattern at) {
        Matcher found = at.matcher(text);
        return found.find(from) ? text.substring(0, found.start()) : text;
    }
}
