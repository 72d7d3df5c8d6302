package dev.braid.cli.run;

import java.util.List;
import java.util.Random;

/** Generates a script that uses {@code {}} in randomly nested contexts, together with its expected output. */
final class RandomScript {

    /** A piece of shell code and the text that it produces. In both, {@code {}} represents the input. */
    record Code(String source, String value) {

        Code then(Code next) {
            return new Code(source + next.source, value + next.value);
        }

        /** Returns this code embedded in {@code frame}, where it replaces the ellipsis. */
        Code in(String frame) {
            return new Code(frame.replace("…", source), value);
        }
    }

    private static final Code INPUT = new Code("{}", "{}");
    private static final int MAX_DEPTH = 3;

    private final Random random;
    private final String shell;

    RandomScript(Random random, String shell) {
        this.random = random;
        this.shell = shell;
    }

    Code next() {
        return new Code("printf %s {}; ", "{}").then(command(0));
    }

    /** Returns a random command. Its output has no trailing newline, because command substitution would strip it. */
    private Code command(int depth) {
        Code word = word(depth);
        Code print = new Code("printf '<%s>' " + word.source(), "<" + word.value() + ">");
        return switch (random.nextInt(12)) {
            case 0 -> print.in("f() { shift; …; }; set -- x y; f z");
            case 1 -> print.in("case {} in ('no)' | no) ;; {}) … ;; esac");
            case 2 -> print.in("# it's a \"comment) {}\n…");
            case 3 -> print.in("if [ x{} = \"x{}\" ]; then ( … ); fi");
            case 4 -> new Code("v=" + word.source() + "; printf '<%s>' \"$v\"", print.value());
            case 5 -> new Code("cat <<'END'\n'{}' \"$x\" \\{} `\\\nEND\nprintf .", "'{}' \"$x\" \\{} `\\\n.");
            case 6 -> new Code("cat <<-END\n\t'{}\" \\$ $(printf %s. '{}')\n\tEND\nprintf .", "'{}\" $ {}.\n.");
            case 7 -> print.in(": $((1 << 2)) a#b; … | cat");
            default -> print;
        };
    }

    private Code word(int depth) {
        Code word = part(depth);
        for (int more = random.nextInt(3); more > 0; more--) {
            word = word.then(part(depth));
        }
        return word;
    }

    private Code part(int depth) {
        return switch (random.nextInt(9)) {
            case 0 -> pick(new Code("\\'", "'"), new Code("\\\"", "\""), new Code("-#", "-#"), new Code("\\\\", "\\"));
            case 1 -> pick(new Code("\\{}", "{}"), new Code("${}", "${}"), new Code("$none{}", "{}"), new Code("${none:-{}}", "{}"));
            case 2, 3 -> singleQuoted().then(singleQuoted()).then(singleQuoted()).in("'…'");
            case 4, 5, 6 -> doubleQuoted(depth).then(doubleQuoted(depth)).in("\"…\"");
            case 7 -> shell.equals("bash") ? new Code("$'\\'{}\\t'", "'{}\t") : INPUT;
            default -> INPUT;
        };
    }

    private Code singleQuoted() {
        String text = List.of("{}", "{}", "\"", "\\", " ", "$(", "`", "#", ")").get(random.nextInt(9));
        return new Code(text, text);
    }

    private Code doubleQuoted(int depth) {
        return switch (random.nextInt(depth < MAX_DEPTH ? 7 : 4)) {
            case 0 -> pick(new Code("'", "'"), new Code("\\\"", "\""), new Code(" #)", " #)"), new Code("\\{}", "\\{}"));
            case 1 -> pick(new Code("${}", "${}"), new Code("$none{}", "{}"), new Code("${none:-'{}'}", "'{}'"));
            case 4, 5 -> command(depth + 1).in("$(…)");
            case 6 -> {
                Code inner = command(depth + 1);
                yield new Code("`" + inner.source().replaceAll("[\\\\`\"]", "\\\\$0") + "`", inner.value());
            }
            default -> INPUT;
        };
    }

    private Code pick(Code... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
