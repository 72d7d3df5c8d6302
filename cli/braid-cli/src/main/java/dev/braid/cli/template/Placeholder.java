package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** A part of the command that varies from job to job. */
sealed interface Placeholder {

    /** Returns the values. They become separate arguments if the placeholder is a whole argument. */
    List<Bytes> values(Job job, int slot);

    /** Returns whether the values come from the input, and can therefore be any text. */
    default boolean isInput() {
        return !(this instanceof JobNumber || this instanceof Slot);
    }

    /** Expands to all arguments of the job. */
    record All(PathForm form) implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            return form == PathForm.WHOLE
                    ? job.arguments()
                    : job.arguments().stream().map(argument -> new Bytes(form.of(argument.latin1()))).toList();
        }
    }

    /**
     * Expands to one argument of the job, or to nothing if the position is out of range.
     *
     * @param position the 1-based position of the argument; negative positions count from the end
     */
    record One(int position, PathForm form) implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            List<Bytes> arguments = job.arguments();
            int index = position < 0 ? arguments.size() + position : position - 1;
            return index < 0 || index >= arguments.size() ? List.of() : List.of(new Bytes(form.of(arguments.get(index).latin1())));
        }
    }

    /** Expands to a shell invocation that runs the job's entire content as a script, even if it combines several inputs. */
    record Script(ScriptShell shell) implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            return shell.call(job.content());
        }
    }

    record JobNumber() implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            return List.of(new Bytes(String.valueOf(job.number())));
        }
    }

    record Slot() implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            return List.of(new Bytes(String.valueOf(slot)));
        }
    }
}
