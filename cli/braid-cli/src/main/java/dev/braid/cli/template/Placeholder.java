package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.List;

/** A part of the command that depends on the line. */
sealed interface Placeholder {

    /** Returns the values. They become separate arguments if the placeholder is a whole argument. */
    List<Bytes> values(Job job, int slot);

    /** Returns whether the values come from the input, and can therefore be any text. */
    default boolean isInput() {
        return !(this instanceof LineNumber || this instanceof Slot);
    }

    /** All arguments of the line. */
    record All(PathForm form) implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            return form == PathForm.WHOLE
                    ? job.arguments()
                    : job.arguments().stream().map(argument -> new Bytes(form.of(argument.latin1()))).toList();
        }
    }

    /**
     * One argument of the line; no value if the line has fewer.
     *
     * @param position from 1, or from -1 for the last
     */
    record One(int position, PathForm form) implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            List<Bytes> arguments = job.arguments();
            int index = position < 0 ? arguments.size() + position : position - 1;
            return index < 0 || index >= arguments.size() ? List.of() : List.of(new Bytes(form.of(arguments.get(index).latin1())));
        }
    }

    /** The call of a shell that runs the whole line, even if it consists of several inputs. */
    record Script(ScriptShell shell) implements Placeholder {

        @Override
        public List<Bytes> values(Job job, int slot) {
            return shell.call(job.content());
        }
    }

    record LineNumber() implements Placeholder {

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
