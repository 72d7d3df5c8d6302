package dev.braid.cli.text;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses numbers of bytes as GNU parallel does: {@code 10M} and {@code 10m} are 10 times 1024² and 1000². */
public final class SizeText {

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?)([KMGTPkmgtp]?)[Bb]?");
    private static final String UNITS = "KMGTP";

    private SizeText() {}

    /** Returns the number; empty if the text is none. */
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
