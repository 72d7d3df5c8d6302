package dev.braid.internal.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Distinguishes tokens and card numbers from similar-looking identifiers, names and timestamps. */
final class SecretFormats {

    /**
     * Matches strings that are not tokens: UUIDs, hashes, words and ULIDs. A ULID starts with its timestamp. The pattern for lowercase
     * ULIDs is stricter, because session IDs look similar.
     */
    private static final Pattern NO_TOKEN = Pattern.compile(
            "(?:0x)?[\\p{XDigit}-]++|\\p{Alpha}++|0[\\dA-HJKMNP-TV-Z]{25}|01[\\da-hjkmnp-tv-z]{24}");

    /** A part of a camel-case name: a word, an acronym or a number. */
    private static final Pattern NAME_PART = Pattern.compile("[A-Z]?[a-z]++|[A-Z]+(?![a-z])|\\d++");

    /** Matches a pronounceable sequence of three or more letters. */
    private static final Pattern WORD = Pattern.compile("(?=.[a-z]{2})(?i:(?!.*[^aeiouy]{5})(?!.*[jq][^aeiousl]).*[aeiouy].*)");

    /**
     * Matches an epoch time in milliseconds or finer, or a date and time. Numbers with 15 digits are excluded, because a card number of
     * that length may start with the same digits.
     */
    private static final Pattern TIMESTAMP = Pattern.compile("(?!\\d{15}\\b)(?:1\\d|2[01])\\d{11}.*+");

    private static final int MAX_CARD_DIGITS = 19;

    private SecretFormats() {}

    /** Returns whether a long sequence of letters and digits looks random. */
    static boolean isToken(String text) {
        return !NO_TOKEN.matcher(text).matches() && !isName(text);
    }

    /**
     * Returns whether the text looks like a camel-case name. In a name, most letters belong to words, the parts are long, and vowels are
     * common. Random text seldom has all three traits.
     */
    private static boolean isName(String text) {
        int parts = 0;
        int inWords = 0;
        for (Matcher part = NAME_PART.matcher(text); part.find(); parts++) {
            inWords += WORD.matcher(part.group()).matches() ? part.group().length() : 0;
        }
        long letters = text.chars().filter(Character::isLetter).count();
        long vowels = text.chars().filter(letter -> "aeiouyAEIOUY".indexOf(letter) >= 0).count();
        boolean isCamelCase = text.chars().anyMatch(Character::isUpperCase);
        return isCamelCase && inWords >= 0.7 * letters && text.length() >= 3.5 * parts && vowels >= 0.25 * letters;
    }

    /** Returns whether the digits in {@code text} pass the Luhn check of ISO/IEC 7812, and are not a timestamp. */
    static boolean isCardNumber(String text) {
        int[] digits = text.chars().filter(Character::isDigit).map(digit -> digit - '0').toArray();
        int sum = 0;
        for (int fromEnd = 0; fromEnd < digits.length; fromEnd++) {
            int value = digits[digits.length - 1 - fromEnd] << (fromEnd % 2);
            sum += value / 10 + value % 10;
        }
        return digits.length <= MAX_CARD_DIGITS && sum % 10 == 0 && !TIMESTAMP.matcher(text).matches();
    }
}
