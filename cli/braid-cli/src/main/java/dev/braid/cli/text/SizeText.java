package dev.braid.cli.text;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses byte sizes as GNU parallel does: {@code 10M} is 10 × 1024² bytes, and {@code 10m} is 10 × 1000² bytes. */
public final class SizeText {

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?)([KMGTPkmgtp]?)[Bb]?");
    private static final String UNITS = "KMGTP";

    private SizeText() {}

    /** Returns the size in bytes, or empty if the text is not a valid size. */
    public static OptionalLong parse(String text) {
        Matcher size = SYNTAX.matcher(text);
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        String unit = size.group(2);
        int power = unit.isEmpty() ? 0 : 1 + UNITS.indexOf(Character.toUpperCase(unit.charAt(0)));
        int base = unit.isEmpty() || Character.isUpperCase(unit.charAt(0)) ? 1024 : 1000;
        return OptionalLong.of((long) (Double.parseDouble(size.group(1)) * Math.pow(base, power)));
    }
}
