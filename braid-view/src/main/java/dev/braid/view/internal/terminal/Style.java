package dev.braid.view.internal.terminal;

/** Colors text if the terminal supports color and the user has not disabled it. */
public enum Style {
    PLAIN,
    COLORED;

    public String failure(String text) {
        return in("31", text);
    }

    public String success(String text) {
        return in("32", text);
    }

    /** Marks secondary information. */
    public String faint(String text) {
        return in("2", text);
    }

    private String in(String code, String text) {
        return this == PLAIN ? text : "\033[" + code + "m" + text + "\033[0m";
    }
}
