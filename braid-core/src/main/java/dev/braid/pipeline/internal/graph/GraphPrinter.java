package dev.braid.pipeline.internal.graph;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Prints the graph of a pipeline. Numbers its visible stages, starting at the sources. */
public final class GraphPrinter {

    private final List<NumberedStage> nodes = new ArrayList<>();

    /** The result of {@link #number} for each visited stage. */
    private final IdentityHashMap<Stage, List<Integer>> numbers = new IdentityHashMap<>();

    /**
     * One visible stage.
     *
     * @param inputs the numbers of the stages upstream
     */
    public record NumberedStage(int number, Stage stage, List<Integer> inputs) {}

    /** Numbers {@code last} and all stages upstream. */
    public GraphPrinter(Stage last) {
        Deque<Stage> path = new ArrayDeque<>(List.of(last)); // a long chain would overflow the stack if this were recursive
        while (!path.isEmpty()) {
            Stage stage = path.element();
            List<Stage> inputs = stage.inputs();
            int size = path.size();
            for (Stage input : inputs.reversed()) {
                if (!numbers.containsKey(input)) {
                    path.push(input);
                }
            }
            if (path.size() == size) {
                path.pop();
                numbers.computeIfAbsent(stage, _ -> number(stage, inputs));
            }
        }
    }

    /** Returns the visible stages, each after its inputs. */
    public List<NumberedStage> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /**
     * Numbers a stage whose inputs have been numbered, and returns its number. A stage without a label is not visible, so the numbers of
     * its inputs are returned instead.
     */
    private List<Integer> number(Stage stage, List<Stage> inputStages) {
        List<Integer> inputs = new ArrayList<>();
        for (Stage input : inputStages) {
            inputs.addAll(Objects.requireNonNull(numbers.get(input)));
        }
        if (stage.label().isEmpty()) {
            return List.copyOf(inputs);
        }
        nodes.add(new NumberedStage(nodes.size() + 1, stage, List.copyOf(inputs)));
        return List.of(nodes.size());
    }

    /** Supplies the text that is printed next to a stage's label. */
    @FunctionalInterface
    public interface Note {

        /** Returns the text, which may be empty. */
        String of(NumberedStage node);
    }

    /** Returns one line for each stage. */
    public String text(Note note) {
        int digits = String.valueOf(nodes.size()).length();
        int widest = nodes.stream().mapToInt(node -> node.stage.label().length()).max().orElse(0);
        return nodes.stream()
                .map(node -> {
                    String from = node.inputs.isEmpty()
                            ? ""
                            : "\u2190 " + node.inputs.stream().map(String::valueOf).collect(Collectors.joining(", "));
                    String line = "%" + digits + "d  %-" + widest + "s  %-8s %s";
                    return String.format(line, node.number, node.stage.label(), from, note.of(node)).stripTrailing();
                })
                .collect(Collectors.joining("\n"));
    }

    /** Returns a Mermaid flowchart. */
    public String mermaid(Note note) {
        StringBuilder chart = new StringBuilder("flowchart LR\n");
        for (NumberedStage node : nodes) {
            String text = note.of(node);
            chart.append("    s").append(node.number).append("[\"").append(escape(node.stage.label()));
            if (!text.isEmpty()) {
                chart.append("<br/>").append(escape(text));
            }
            chart.append("\"]\n");
            for (int input : node.inputs) {
                chart.append("    s").append(input).append(" --> s").append(node.number).append('\n');
            }
        }
        return chart.toString();
    }

    private static String escape(String label) {
        return label.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
