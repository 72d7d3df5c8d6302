package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The columns of a job that reach its command, its directory or its tag.
 *
 * @param includesAll whether all columns are used together, because of <code>{}</code> or because they are appended to the command
 * @param single the columns that are used by position or by name
 */
public record UsedColumns(boolean includesAll, List<Column> single) {

    /**
     * A placeholder for one column.
     *
     * @param position the 1-based position; negative positions count from the end
     * @param symbol the placeholder as it was typed
     */
    public record Column(int position, String symbol) {

        /** Returns the index among the job's arguments, which may be out of range. */
        public int index(Job job) {
            return position < 0 ? job.arguments().size() + position : position - 1;
        }
    }

    /** Returns a function that finds the used columns of a job. */
    public static Function<Job, UsedColumns> finder(TypedCommand command, Optional<Template> tag) {
        List<Template> templates = new ArrayList<>(List.of(command.template()));
        command.directory().ifPresent(templates::add);
        tag.ifPresent(templates::add);
        return new ColumnCache<>(job -> of(templates, job))::get;
    }

    private static UsedColumns of(List<Template> templates, Job job) {
        boolean includesAll = false;
        List<Column> single = new ArrayList<>();
        for (Template template : templates) {
            includesAll |= template.appends(job);
            for (Word word : template.words(job)) {
                for (int i = 0; i < word.placeholders().size(); i++) {
                    includesAll |= word.placeholders().get(i) instanceof Placeholder.All;
                    if (word.placeholders().get(i) instanceof Placeholder.One column) {
                        single.add(new Column(column.position(), word.symbols().get(i)));
                    }
                }
            }
        }
        return new UsedColumns(includesAll, single);
    }
}
