package dev.braid.cli.program;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A row of the {@link ProgramTable}. Option names are given as regular expressions. Only the table may modify a profile. */
public final class ProgramProfile {

    private final Set<Trait> traits;
    private final Map<Role, String> valueOptions = new EnumMap<>(Role.class);
    private List<Role> operands = List.of(Role.UNKNOWN);
    private String scriptOptions = "";
    private String overwriteOptions = "";
    private String keywords = "";
    private String safeForm = "pass it as an argument or in an environment variable";

    ProgramProfile(Trait... traits) {
        this.traits = Set.of(traits);
    }

    /** Sets the options that take a value with this role. */
    ProgramProfile options(Role role, String names) {
        valueOptions.put(role, names);
        return this;
    }

    /** Sets the roles of the operands. The last role applies to all remaining operands. */
    ProgramProfile operands(Role... roles) {
        operands = List.of(roles);
        return this;
    }

    /** Sets the options that supply the script or pattern, which is otherwise the first operand. */
    ProgramProfile scriptFrom(String names) {
        scriptOptions = names;
        return this;
    }

    /** Sets the options that make the program delete or overwrite its file operands. */
    ProgramProfile overwritesWith(String names) {
        overwriteOptions = names;
        return this;
    }

    /** Sets the program's own keywords, such as awk's {@code print}, which could be mistaken for a placeholder or a shell command. */
    ProgramProfile keywords(String words) {
        keywords = words;
        return this;
    }

    ProgramProfile safeForm(String advice) {
        safeForm = advice;
        return this;
    }

    /** Returns advice on how to pass the input to this program as data rather than code. */
    public String safeForm() {
        return safeForm;
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public boolean hasKeyword(String word) {
        return matches(word, keywords);
    }

    /** Returns whether the table has a row for the program. */
    public boolean isKnown() {
        return !traits.isEmpty() || !valueOptions.isEmpty() || operands.contains(Role.FILE);
    }

    /** Returns the role of an option's value, or empty if the option takes no value. */
    Optional<Role> valueRole(String option) {
        return valueOptions.entrySet().stream().filter(entry -> matches(option, entry.getValue())).map(Map.Entry::getKey).findFirst();
    }

    Role operandRole(int index) {
        return operands.get(Math.min(index, operands.size() - 1));
    }

    boolean isScriptOption(String option) {
        return matches(option, scriptOptions);
    }

    boolean isOverwriteOption(String option) {
        return matches(option, overwriteOptions);
    }

    private static boolean matches(String word, String regex) {
        return !regex.isEmpty() && word.matches(regex);
    }
}
