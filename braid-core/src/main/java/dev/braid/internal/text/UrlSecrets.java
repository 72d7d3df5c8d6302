package dev.braid.internal.text;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the user information and the query from the URLs in a string.
 *
 * <p>People put unescaped passwords in URLs, so a password may contain {@code /}, {@code ?}, {@code #} or {@code @}. A path may contain
 * {@code @} too. The text before the first slash distinguishes the two cases. In {@code app:pa/ss@db}, that text cannot be a host and port,
 * whereas {@code shop.example:8443/@ada} clearly starts with a host and port.
 *
 * <p>If both readings are possible, as in {@code app:12/34@db}, the ambiguous part is replaced with a visible mask, so that the reader does
 * not mistake the rest for the whole address. If the {@code @} could be inside a query or a JDBC option, the text after the {@code @} is
 * never shown as a host.
 */
final class UrlSecrets {

    private static final String MASK = "***";

    /**
     * Limits the search for user information, because an element may be a whole file. If user information extends beyond this index, the
     * rest of the text is masked too.
     */
    private static final int MAX_SEARCHED = 2_000;

    private static final Pattern AUTHORITY = Pattern.compile("(?:[^/?#\\s]*@)?(?<host>[^/?#\\s]*+)");
    private static final Pattern UP_TO_AT = Pattern.compile("(?:(?!://)[^@\\s\"])*+@?");

    /** Comma-separated hosts, with optional ports and JDBC options. */
    private static final Pattern VALID_HOSTS = Pattern.compile("(?:(?:\\[[\\w:.%]*+]|[^:,;\"]++)(?::\\d{1,5}+)?(?:,|[;\"].*+|$))*+");

    private static final Pattern OBVIOUS_HOST = Pattern.compile("(?:(?:localhost|\\[[\\w:.%]*+])(?::\\d++)?"
            + "|[\\w-]++(?:\\.[\\w-]++)++(?::(?:80|443|\\d{4,5}))?"
            + "|(?<=(?:https?|wss?|hdfs|docker)://)[\\w-]++:(?:80|443|[3-9]\\d{3}))/");

    private static final Pattern QUERY = Pattern.compile("[?#]");
    private static final Pattern QUERY_OF_PATH = Pattern.compile("\\?[^\\s?=]+=");

    /** The start of a query parameter or JDBC option. Db2 separates its options from the path with a colon. */
    private static final Pattern PARAMETER = Pattern.compile("(?:[?#&;]|/\\w++:)[\\w.%\\[\\]-]++=");

    // Database URLs, such as jdbc:oracle:thin:scott/tiger@//db1/orders and jdbc:sqlserver://db1;user=sa;password=secret
    private static final Pattern DATABASE_USER = Pattern.compile("^(jdbc:\\w+:\\w+:)(?:\"[^\"]*+\"|[^@])*+@");
    private static final Pattern DATABASE_OPTIONS = Pattern.compile("[;?]|:\\w++=");

    private UrlSecrets() {}

    /**
     * Removes user information and queries, and returns about {@code length} characters of the result. Truncating the text first could cut
     * off the {@code @} that marks the end of a password.
     */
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

    /** Like {@link #strip}, but for a string that is known to be a URI, with or without a scheme. */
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
            if (authority >= MAX_SEARCHED) {
                return shown + MASK;
            }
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

    /**
     * Returns the index after the user information at {@code start}, if any. Appends a mask if it is unclear where the user information
     * ends.
     */
    private static int skipUser(String text, int start, StringBuilder shown) {
        boolean hasColon = false;
        boolean inDoubt = false;
        int host = start;
        while (true) {
            MatchResult authority = matchAt(AUTHORITY, text, host);
            if (authority.end() == MAX_SEARCHED || hasParameter(text, host, authority.start("host"))) {
                return maskRest(text, shown);
            }
            host = authority.start("host");
            hasColon |= authority.group().contains(":");
            if (!hasColon || matchAt(OBVIOUS_HOST, text, host).hasMatch()) {
                break;
            }
            MatchResult rest = matchAt(UP_TO_AT, text, authority.end());
            if (!rest.group().endsWith("@") && rest.end() < MAX_SEARCHED) {
                break;
            }
            boolean mayBeHost = VALID_HOSTS.matcher(authority.group("host")).matches();
            boolean hasValues = hasParameter(text, host, rest.end());
            if (mayBeHost && hasValues) {
                break;
            }
            if (hasValues || (rest.group().contains("?") && (mayBeHost || rest.group().startsWith("/")))) {
                return maskRest(text, shown);
            }
            inDoubt |= mayBeHost;
            host = rest.end();
        }
        shown.append(inDoubt ? MASK + "@" : "");
        return host;
    }

    private static boolean hasParameter(String text, int from, int to) {
        return PARAMETER.matcher(text).region(from, to).find();
    }

    private static int maskRest(String text, StringBuilder shown) {
        shown.append(MASK);
        return text.length();
    }

    private static MatchResult matchAt(Pattern pattern, String text, int index) {
        Matcher matcher = pattern.matcher(text).region(index, Math.min(text.length(), MAX_SEARCHED)).useTransparentBounds(true);
        boolean _ = matcher.lookingAt();
        return matcher;
    }

    private static String cut(String text, int from, Pattern at) {
        Matcher found = at.matcher(text);
        return found.find(from) ? text.substring(0, found.start()) : text;
    }
}
