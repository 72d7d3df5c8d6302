package dev.braid.view.internal.terminal;

/** A replaceable status line at the bottom of a terminal. Called by one thread at a time. */
public interface StatusLine {

    /** Returns the terminal width, or 0 while another program is using the terminal. */
    int columns();

    /** Replaces the status line with {@code text}, or removes the line if the text is empty. */
    void show(String text);

    /** Prints a permanent line above the status line. */
    void print(String text);
}
