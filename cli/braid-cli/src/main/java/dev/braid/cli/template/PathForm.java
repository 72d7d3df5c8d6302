package dev.braid.cli.template;

import java.util.Arrays;

/** The part of a path that a placeholder expands to, as in GNU parallel. Paths are strings with one character per byte. */
enum PathForm {
    WHOLE("") {
        @Override
        String of(String name) {
            return name;
        }
    },
    WITHOUT_EXTENSION(".") {
        @Override
        String of(String name) {
            int dot = name.lastIndexOf('.');
            return dot > name.lastIndexOf('/') ? name.substring(0, dot) : name;
        }
    },
    FILE("/") {
        @Override
        String of(String name) {
            return name.substring(name.lastIndexOf('/') + 1);
        }
    },
    DIRECTORY("//") {
        @Override
        String of(String name) {
            String directory = parent(name);
            return name.endsWith("/") ? parent(directory) : directory;
        }

        private static String parent(String name) {
            int end = name.lastIndexOf('/');
            while (end > 0 && name.charAt(end - 1) == '/') {
                end--;
            }
            return end < 0 ? "." : name.substring(0, Math.max(end, 1));
        }
    },
    FILE_WITHOUT_EXTENSION("/.") {
        @Override
        String of(String name) {
            return WITHOUT_EXTENSION.of(FILE.of(name));
        }
    };

    private final String symbol;

    PathForm(String symbol) {
        this.symbol = symbol;
    }

    /** Returns the form for the symbol that appears between a placeholder's braces. */
    static PathForm ofSymbol(String symbol) {
        return Arrays.stream(values()).filter(form -> form.symbol.equals(symbol)).findFirst().orElseThrow();
    }

    abstract String of(String name);
}
