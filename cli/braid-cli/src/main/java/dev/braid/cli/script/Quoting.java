package dev.braid.cli.script;

/** The lexical context of a placeholder, which determines how a value has to be written there. */
enum Quoting {
    BARE("", ""),
    SINGLE("'", "'"),
    DOUBLE("\"", "\""),

    /** Within {@code $'…'}. */
    ANSI_C("'", "$'"),

    /** A context such as a here-document or arithmetic, where there is no word splitting and quotes may be ordinary text. */
    UNSPLIT("", ""),

    COMMENT("", "");

    private final String close;
    private final String reopen;

    Quoting(String close, String reopen) {
        this.close = close;
        this.reopen = reopen;
    }

    /** Returns shell code that expands to exactly the value of a variable. */
    String reference(String variable) {
        String expansion = "${" + variable + "}";
        return this == DOUBLE || this == UNSPLIT ? expansion : close + '"' + expansion + '"' + reopen;
    }

    /** Returns shell code for a literal value. Must not be used in contexts that do not support quotes. */
    String literal(String value) {
        String escaped = value.replace("'", "'\\''");
        return this == SINGLE ? escaped : close + "'" + escaped + "'" + reopen;
    }

    /** Returns shell code that ends the word and starts another one with the same quoting. */
    String wordBreak() {
        return close + " " + reopen;
    }
}
