package dev.braid.cli.input;

/**
 * The byte that ends a line.
 *
 * @param isText whether the input is a text file: byte-order marks, carriage returns before newlines and empty lines are then dropped.
 *     Otherwise every byte counts
 */
public record Separator(byte character, boolean isText) {

    public static final Separator NEWLINE = new Separator((byte) '\n', true);
    public static final Separator NUL = new Separator((byte) '\0', false);
}
