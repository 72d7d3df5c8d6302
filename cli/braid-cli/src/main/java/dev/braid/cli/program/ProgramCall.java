package dev.braid.cli.program;

import dev.braid.cli.text.ShellBuiltins;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A command whose words are classified by the {@link ProgramTable}. Wrappers such as {@code sudo} are skipped to find the program. */
public final class ProgramCall {

    private final List<String> words;
    private final Role[] roles;
    private final List<ProgramProfile> profiles = new ArrayList<>();

    // These describe the innermost program, and change only during construction.
    private final List<String> options = new ArrayList<>();
    private final List<Integer> operands = new ArrayList<>();
    private int programIndex;

    /** Classifies a program and its arguments; there must be at least one word. */
    public ProgramCall(List<String> words) {
        this.words = words;
        this.roles = new Role[words.size()];
        Arrays.fill(roles, Role.UNKNOWN);
        int next = 0;
        while (next < words.size()) {
            next = scanProgram(next);
        }
        assignOperands();
    }

    public List<String> words() {
        return words;
    }

    /** Returns the words that have the given role. */
    public List<String> words(Role role) {
        return IntStream.range(0, words.size()).filter(i -> roles[i] == role).mapToObj(words::get).toList();
    }

    public Role role(int index) {
        return roles[index];
    }

    /** Returns the name of the program, without its directory. */
    public String program() {
        return ProgramTable.baseName(words.get(programIndex));
    }

    public ProgramProfile profile() {
        return profiles.getLast();
    }

    /** Returns whether the program or one of its wrappers has the given trait. */
    public boolean has(Trait trait) {
        return profiles.stream().anyMatch(profile -> profile.has(trait));
    }

    /** Returns whether the program deletes or overwrites file operands. */
    public boolean overwrites() {
        return profile().has(Trait.OVERWRITES) || options.stream().anyMatch(profile()::isOverwriteOption);
    }

    /** Returns whether the word at {@code index} is a file that the program creates, overwrites or deletes. */
    public boolean writes(int index) {
        return (roles[index] == Role.FILE && (overwrites() || profile().has(Trait.CREATES)))
                || (roles[index] == Role.OUTPUT && (!has(Trait.ARCHIVER) || createsArchive()));
    }

    /** Returns whether the word at {@code index} may be code or other text that one of the {@link #possibleCalls} interprets itself. */
    public boolean isOwnSyntax(int index) {
        int fromEnd = words.size() - index;
        return possibleCalls()
                .filter(call -> call.words.size() >= fromEnd)
                .map(call -> call.role(call.words.size() - fromEnd))
                .anyMatch(role -> role == Role.TEXT || role == Role.CODE);
    }

    public boolean createsArchive() {
        return has(Trait.ARCHIVER) && (bundle().contains("c") || options.contains("-c") || options.contains("--create"));
    }

    /** Returns the output file given by an option such as {@code sort -o}, unless that file is also an input. */
    public Optional<String> replacedFile() {
        String bundle = bundle();
        // The values of bundled options follow in the order of the option letters, as in jar cmf MANIFEST FILE.
        if (has(Trait.ARCHIVER) && bundle.contains("f")) {
            long earlier = bundle.chars().takeWhile(c -> c != 'f').filter(c -> profile().valueRole("-" + (char) c).isPresent()).count();
            return words.stream().skip(programIndex + 2 + earlier).findFirst().filter(_ -> bundle.contains("c"));
        }
        return words(Role.OUTPUT).stream()
                .filter(_ -> !has(Trait.ARCHIVER) || createsArchive())
                .map(word -> word.replaceFirst("^--\\w+=|^-\\w*?[fo]", ""))
                .filter(file -> words(Role.FILE).stream().map(ProgramTable::baseName).noneMatch(ProgramTable.baseName(file)::equals))
                .findFirst();
    }

    public boolean readsCodeFromStdin() {
        boolean hasScriptFile = profile().has(Trait.INTERPRETER)
                && !operands.isEmpty() && !words.get(operands.getFirst()).equals("-") && !options.contains("-s");
        return profile().has(Trait.CODE_FROM_STDIN) && !hasScriptFile && words(Role.CODE).isEmpty();
    }

    /** Returns this call and any calls that may be nested in a wrapper's arguments, as in {@code docker exec db sh -c …}. */
    public Stream<ProgramCall> possibleCalls() {
        Stream<ProgramCall> hidden = IntStream.range(programIndex + 1, has(Trait.WRAPPER) ? words.size() : 0)
                .filter(i -> roles[i] == Role.UNKNOWN && !ShellBuiltins.contains(words.get(i)))
                .filter(i -> ProgramTable.lookUp(words.get(i)).isKnown())
                .mapToObj(i -> new ProgramCall(words.subList(i, words.size())));
        return Stream.concat(Stream.of(this), hidden);
    }

    /** Returns an archiver's options that have no dash, such as {@code czf}. */
    private String bundle() {
        return words.stream().skip(programIndex + 1L).limit(1).filter(word -> word.matches("\\w+")).findAny().orElse("");
    }

    /** Scans arguments as GNU's getopt does. Returns the index of the wrapped program, or the number of words if there is none. */
    private int scanProgram(int start) {
        assignOperands();
        options.clear();
        operands.clear();
        programIndex = start;
        roles[start] = Role.PROGRAM;
        profiles.add(ProgramTable.lookUp(words.get(start)));
        boolean acceptsOptions = true;
        for (int i = start + 1; i < words.size(); i++) {
            String word = words.get(i);
            Role role = profile().operandRole(operands.size());
            if (acceptsOptions && word.startsWith("-") && word.length() > 1) {
                acceptsOptions = !word.equals("--");
                i = scanOption(i);
            } else if (role == Role.PROGRAM && word.contains("=")) {
                roles[i] = Role.VALUE;
            } else if (role == Role.PROGRAM || (role == Role.CODE && !hasCodeOperand() && runsWithoutShell(word))) {
                return i;
            } else if (profile().has(Trait.JOB_RUNNER) && word.startsWith(":::") && (hasCodeOperand() || word.startsWith("::::"))) {
                break;
            } else {
                operands.add(i);
                acceptsOptions &= role != Role.CODE && !profile().has(Trait.INTERPRETER);
            }
        }
        return words.size();
    }

    /** Scans an option or a group of short options. Returns the index of its last word. */
    private int scanOption(int index) {
        String word = words.get(index);
        String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
        roles[index] = Role.OPTION;
        int end = name.length();
        if (word.startsWith("--") || profile().valueRole(name).isPresent()) {
            options.add(name);
        } else {
            end = 1;
            // Stop at an overwrite option too, because the text after sed's -i is a backup suffix rather than more options.
            do {
                name = "-" + word.charAt(end++);
                options.add(name);
            } while (end < word.length() && profile().valueRole(name).isEmpty() && !profile().isOverwriteOption(name));
        }
        Optional<Role> role = profile().valueRole(name);
        int value = end < word.length() ? index : index + 1;
        if (role.isEmpty() || value == words.size()) {
            return index;
        }
        roles[value] = role.get();
        return value;
    }

    private boolean hasCodeOperand() {
        return !operands.isEmpty() && profile().operandRole(operands.size() - 1) == Role.CODE;
    }

    private boolean runsWithoutShell(String firstWord) {
        return profile().has(Trait.JOB_RUNNER)
                && (options.contains("-q") || (profile().has(Trait.OPTIONAL_SHELL) && firstWord.matches("[\\w./+-]+")));
    }

    /** Assigns roles to the operands. Must run after the scan, because a later option can change the meaning of earlier operands. */
    private void assignOperands() {
        if (operands.isEmpty()) {
            return;
        }
        int skipped = options.stream().anyMatch(profile()::isScriptOption) ? 1 : 0;
        for (int i = 0; i < operands.size(); i++) {
            roles[operands.get(i)] = profile().operandRole(i + skipped);
        }
        if (profile().has(Trait.SHELL) && options.contains("-c")) {
            roles[operands.getFirst()] = Role.CODE;
        }
    }
}
