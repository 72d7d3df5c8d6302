package dev.braid.internal.text;

import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes likely secrets from an element's text. Masking is best-effort: it recognizes common formats, but knows nothing about the user's
 * data.
 */
final class Secrets {

    static final String MASK = "***";

    private static final String CAMEL_HUMP = "(?-i:(?<=[a-z])(?=[A-Z]))";

    /**
     * Name suffixes that suggest a secret. The most telling words match even if other words follow, as in "password_confirmation". Short
     * words match only as whole words or at a camel-case boundary, so "bypass" and "spin" do not match.
     */
    private static final String SECRET_WORD = "(?:(?:password|passwd|passphrase|secret)s?(?:(?:[-_.]|" + CAMEL_HUMP + ")\\p{Alpha}++){0,3}"
            + "|pwd|token(?:[-_.]?value)?|credentials?|authorization|cookie|signature"
            + "|(?:api|access|private|secret|account|signing|encryption|license)[-_.]?key|session[-_.]?id"
            + "|(?:(?<![a-z])|" + CAMEL_HUMP + ")(?:pass|pin|auth|otp|cvv|cvc))[-_.]?\\d*";

    /** A quoted or unquoted value. An unquoted value ends at whitespace or at the next name in a list. */
    private static final String VALUE = "(?:\"(?:[^\"\\\\]|\\\\.)*+\"?|'[^']*+'?"
            + "|\\\\\".*?(?:(?<!\\\\)\\\\\"|$)" // JSON inside a JSON string
            + "|(?<=cookie: ).++" // a Cookie header lists several values, so mask the rest of the line
            + "|(?:(?:Bearer|Basic|Token|Digest|Negotiate|ApiKey)\\s++)?(?:[^\\s&;,]|[&;,](?![\\w.-]++=|[\\s\"']|$))++)";

    /** What follows a name: closing quotes or brackets, if any, and an operator. */
    private static final String ASSIGNMENT = "[\\\\\"'\\]]{0,3}\\s*+(?:=>|:=|[=:])\\s*+";

    /** {@code password=x}, {@code "token": "x"} or {@code --secret x}, but not the host and port in {@code http://auth:8080}. */
    private static final Pattern NAMED_VALUE = Pattern.compile(
            "(?<![\\w.-])(?<!://)(?=--|[\\w.-]++" + ASSIGNMENT + ")" // rules out most words before the costly search for a suffix
                    + "(--[\\w.-]*?" + SECRET_WORD + "\\s++(?!-)|[\\w.-]*?" + SECRET_WORD + ASSIGNMENT + ")" + VALUE,
            Pattern.CASE_INSENSITIVE);

    /** A UUID, or a sequence of letters and digits that is long enough to be a hash or a token. */
    private static final String IDENTIFIER = "(?<!\\p{Alnum})(?:\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{Alnum}{24,}+)";

    /** The digits of a payment card, unbroken or grouped as on the card. The fractional digits of a number never match. */
    private static final String CARD = "(?<!\\d)(?<!\\b\\d{1,20}\\.)(?<card>\\d{13,19}+"
            + "|\\d{4}(?:(?:[ -]\\d{4}){2}[ -]\\d{1,4}+|[ -]\\d{6}[ -]\\d{4,5}+))(?!\\d)(?<more>[ -]\\d{3}(?!\\d))?";

    /** Identifiers come first, so that no part of a UUID or a hash is mistaken for a card number. */
    private static final Pattern IDENTIFIER_OR_CARD = Pattern.compile(IDENTIFIER + "|" + CARD);

    private Secrets() {}

    /** Returns whether a value whose name suggests a secret starts in the given range of {@code text}. */
    static boolean hasNamedValue(String text, int from, int to) {
        return NAMED_VALUE.matcher(text).region(from, to).useTransparentBounds(true).find();
    }

    /**
     * Masks card numbers, tokens, and values whose names suggest a secret. Truncates the result to {@code length} characters. Scanning
     * stops as soon as the result reaches that length, so the cost does not depend on the rest of the text.
     *
     * @param end the index at which to truncate {@code text}. Later characters are read only to recognize a secret that starts before this
     *     index
     */
    static String mask(String text, int end, int length) {
        var masked = new StringBuilder();
        Matcher named = NAMED_VALUE.matcher(text).useTransparentBounds(true);
        Matcher identifier = IDENTIFIER_OR_CARD.matcher(text).useTransparentBounds(true);
        int value = -1; // the start index of the most recently found secret value
        int copied = 0;
        for (int at = 0; at < Math.min(end, text.length()) && masked.length() <= length; at++) {
            if (at > value && mayStartSecret(text, at) && named.region(at, text.length()).lookingAt()) {
                value = named.end(1);
            }
            if (at == value) {
                masked.append(MASK);
                copied = named.end();
                at = copied - 1;
            } else if (at == copied) {
                copied = appendNext(text, at, value > at ? value : text.length(), identifier, masked);
            }
        }
        return SafeText.shorten(masked.append(copied < text.length() ? "…" : "").toString(), length);
    }

    /** A cheap check that rules out most positions, because even a failed regex match is slow by comparison. */
    private static boolean mayStartSecret(String text, int at) {
        char first = text.charAt(at);
        if (isAsciiLetter(first)) {
            return at == 0 || !isAsciiLetter(text.charAt(at - 1));
        }
        return Character.isDigit(first) || first == '_' || first == '.' || first == '-';
    }

    private static boolean isAsciiLetter(char character) {
        return character <= 'z' && Character.isLetter(character);
    }

    /** Appends the identifier, card number or single character that starts at {@code at}, and returns the index after it. */
    private static int appendNext(String text, int at, int end, Matcher identifier, StringBuilder masked) {
        if (mayStartSecret(text, at) && identifier.region(at, end).lookingAt()) {
            String shown = maskIfSecret(identifier);
            // If these digits are not a card number, advance by only one character, because a card number may start at the next group.
            if (identifier.group("card") == null || shown.startsWith(MASK)) {
                masked.append(shown);
                return identifier.end();
            }
        }
        int character = text.codePointAt(at);
        masked.appendCodePoint(character);
        return at + Character.charCount(character);
    }

    private static String maskIfSecret(MatchResult found) {
        String card = found.group("card");
        if (card == null) {
            return SecretFormats.isToken(found.group()) ? MASK : found.group();
        }
        String more = Objects.requireNonNullElse(found.group("more"), ""); // may be the fifth group of a long card number
        if (SecretFormats.isCardNumber(card + more)) {
            return MASK;
        }
        return SecretFormats.isCardNumber(card) ? MASK + more : found.group();
    }
}
