package dev.braid.internal.context;

import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes likely secrets from an element's text. This is best-effort: it recognizes common formats, not the user's data. */
public final class Secrets {

    private static final String MASK = "***";

    private static final Pattern USER = Pattern.compile("(?<=://|^//)[^/?#\\s]*@");
    private static final Pattern QUERY = Pattern.compile("[?#]");
    private static final Pattern QUERY_OF_PATH = Pattern.compile("\\?[^\\s?=]+=");

    // Database URLs, such as jdbc:oracle:thin:scott/tiger@//db1/orders and jdbc:sqlserver://db1;user=sa;password=secret
    private static final Pattern DATABASE_USER = Pattern.compile("^(jdbc:\\w+:\\w+:)[^@]*@");
    private static final Pattern DATABASE_OPTIONS = Pattern.compile("[;?]");

    private static final String CAMEL_HUMP = "(?-i:(?<=[a-z])(?=[A-Z]))";

    /**
     * Name suffixes that suggest a secret. The strongest words may be followed by others, as in "password_confirmation". Short words count
     * only by themselves or at a camel-case boundary, so that "bypass" and "spin" do not.
     */
    private static final String SECRET_WORD = "(?:(?:password|passwd|passphrase|secret)s?(?:(?:[-_.]|" + CAMEL_HUMP + ")\\p{Alpha}++){0,3}"
            + "|pwd|token(?:[-_.]?value)?|credentials?|authorization|cookie|signature"
            + "|(?:api|access|private|secret|account|signing|encryption|license)[-_.]?key|session[-_.]?id"
            + "|(?:(?<![a-z])|" + CAMEL_HUMP + ")(?:pass|pin|auth|otp|cvv|cvc))[-_.]?\\d*";

    /** A quoted value, or one that extends to whitespace or to the next name in a list. */
    private static final String VALUE = "(?:\"(?:[^\"\\\\]|\\\\.)*+\"?|'[^']*+'?"
            + "|\\\\\".*?(?<!\\\\)\\\\\"" // JSON inside a JSON string
            + "|(?<=cookie: ).++" // the header lists several values
            + "|(?:(?:Bearer|Basic|Token|Digest|Negotiate|ApiKey)\\s++)?(?:[^\\s&;,]|[&;,](?![\\w.-]++=|[\\s\"']|$))++)";

    /** What follows a name: closing quotes or brackets, if any, and an operator. */
    private static final String ASSIGNMENT = "[\\\\\"'\\]]{0,3}\\s*+(?:=>|:=|[=:])\\s*+";

    /** {@code password=x}, {@code "token": "x"} or {@code --secret x}, but not the host and port in {@code http://auth:8080}. */
    private static final Pattern NAMED_VALUE = Pattern.compile(
            "(?<![\\w.-])(?<!://)(--[\\w.-]*?" + SECRET_WORD + "\\s++(?!-)|[\\w.-]*?" + SECRET_WORD + ASSIGNMENT + ")" + VALUE,
            Pattern.CASE_INSENSITIVE);

    /** A UUID, or an unbroken run that is long enough to be a hash or a token. */
    private static final String IDENTIFIER = "(?<!\\p{Alnum})(?:\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{Alnum}{24,}+)";

    /** The digits of a payment card, unbroken or grouped as on the card. The fractional digits of a number never match. */
    private static final String CARD = "(?<!\\d)(?<!\\b\\d{1,20}\\.)(?<card>\\d{13,19}+"
            + "|\\d{4}(?:(?:[ -]\\d{4}){2}[ -]\\d{1,4}+|[ -]\\d{6}[ -]\\d{4,5}+))(?!\\d)(?<more>[ -]\\d{3}(?!\\d))?";

    /** Identifiers come first, so that no part of a UUID or a hash is mistaken for a card number. */
    private static final Pattern IDENTIFIER_OR_CARD = Pattern.compile(IDENTIFIER + "|" + CARD);

    private static final Pattern NO_TOKEN = Pattern.compile("(?:0x)?[\\p{XDigit}-]++|\\p{Alpha}++");
    private static final int MAX_CARD_DIGITS = 19;

    private Secrets() {}

    /** Returns {@code text} without the user information and the query of a URL in it. */
    public static String stripCredentialsAndQuery(String text) {
        String shown = USER.matcher(text).replaceAll("");
        if (shown.startsWith("jdbc:")) {
            return cut(DATABASE_USER.matcher(shown).replaceFirst("$1"), 0, DATABASE_OPTIONS);
        }
        int scheme = shown.indexOf("://");
        return scheme < 0 ? cut(shown, 0, QUERY_OF_PATH) : cut(shown, scheme, QUERY);
    }

    /** As {@link #stripCredentialsAndQuery}, for a text that is known to be a URI, with or without a scheme. */
    static String stripFromUri(String uri) {
        return cut(stripCredentialsAndQuery(uri), 0, QUERY);
    }

    /** Masks values whose name suggests a secret, card numbers, and tokens. */
    static String mask(String text) {
        String withoutValues = NAMED_VALUE.matcher(text).replaceAll("$1" + MASK);
        var masked = new StringBuilder();
        Matcher found = IDENTIFIER_OR_CARD.matcher(withoutValues);
        int copied = 0;
        for (int from = 0; found.find(from); ) {
            String shown = maskIfSecret(found);
            if (found.group("card") != null && shown.equals(found.group())) {
                from = found.start() + 1; // a card number may start at the next group of digits
            } else {
                masked.append(withoutValues, copied, found.start()).append(shown);
                from = copied = found.end();
            }
        }
        return masked.append(withoutValues, copied, withoutValues.length()).toString();
    }

    private static String maskIfSecret(MatchResult found) {
        String card = found.group("card");
        if (card == null) {
            return NO_TOKEN.matcher(found.group()).matches() ? found.group() : MASK;
        }
        String more = Objects.requireNonNullElse(found.group("more"), ""); // the fifth group of a long number, or something else
        if (isCardNumber(card + more)) {
            return MASK;
        }
        return isCardNumber(card) ? MASK + more : found.group();
    }

    /** Applies the Luhn check of ISO/IEC 7812. */
    private static boolean isCardNumber(String text) {
        int[] digits = text.chars().filter(Character::isDigit).map(digit -> digit - '0').toArray();
        int sum = 0;
        for (int fromEnd = 0; fromEnd < digits.length; fromEnd++) {
            int value = digits[digits.length - 1 - fromEnd] << (fromEnd % 2);
            sum += value / 10 + value % 10;
        }
        return digits.length <= MAX_CARD_DIGITS && sum % 10 == 0;
    }

    private static String cut(String text, int from, Pattern at) {
        Matcher found = at.matcher(text);
        return found.find(from) ? text.substring(0, found.start()) : text;
    }
}
