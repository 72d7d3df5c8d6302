package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.Folder;
import dev.braid.cli.output.Screen;
import dev.braid.cli.process.Sink;
import dev.braid.cli.task.JobOutput;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Optional;

/**
 * Stores job output in the {@code --results} directory, and forwards it to another report. For example, the output of job 57 goes to
 * {@code 57/stdout} and {@code 57/stderr}.
 */
public final class StoringReport implements Report {

    private final ResultDirectory results;
    private final Report report;

    public StoringReport(ResultDirectory results, Report report) {
        this.results = results;
        this.report = report;
    }

    @Override
    public JobOutput open(Job job, int slot) {
        JobOutput output = report.open(job, slot);
        if (results.replacesInputOf(job)) {
            String problem = "--results would replace this input; use another path for --results";
            return new StoredOutput(output, Optional.empty(), problem, "");
        }
        try {
            return new StoredOutput(output, Optional.of(StoredFiles.create(results.directoryOf(job))), "", "");
        } catch (IOException e) {
            return new StoredOutput(output, Optional.empty(), "", "its output could not be stored: " + e.getMessage());
        }
    }

    /** The output files of one job. */
    private record StoredFiles(StoredFile out, StoredFile err) {

        static StoredFiles create(Bytes directory) throws IOException {
            Folder.createAll(directory);
            StoredFile out = StoredFile.replace(new Bytes(directory.latin1() + "/stdout"));
            try {
                return new StoredFiles(out, StoredFile.replace(new Bytes(directory.latin1() + "/stderr")));
            } catch (IOException e) {
                out.file().close();
                throw e;
            }
        }

        void close() {
            out.file().close();
            err.file().close();
        }
    }

    /** A file with its name, for error messages. */
    private record StoredFile(Bytes name, FdFile file) {

        static StoredFile replace(Bytes name) throws IOException {
            try {
                return new StoredFile(name, FdFile.replace(name));
            } catch (IOException e) {
                throw new IOException(name + ": " + e.getMessage(), e);
            }
        }

        Sink tee(Sink sink) {
            return (bytes, length) -> {
                try {
                    file.write(bytes, 0, length);
                } catch (IOException e) {
                    throw new IOException("its output could not be stored: " + name + ": " + e.getMessage(), e);
                }
                sink.accept(bytes, length);
            };
        }
    }

    @Override
    public void onOldest(long position) {
        report.onOldest(position);
    }

    @Override
    public void skipped(Job job) {
        report.skipped(job);
    }

    /** Forwards a job's stdout and stderr, and also copies them to the job's files if those could be created. */
    private record StoredOutput(JobOutput output, Optional<StoredFiles> files, String problem, String storageError) implements JobOutput {

        @Override
        public void requireStorage() throws IOException {
            if (!storageError.isEmpty()) {
                throw new IOException(storageError);
            }
        }

        @Override
        public Sink out() {
            return files.map(own -> own.out().tee(output.out())).orElse(output.out());
        }

        @Override
        public Sink err() {
            return files.map(own -> own.err().tee(output.err())).orElse(output.err());
        }

        @Override
        public void finish() {
            files.ifPresent(StoredFiles::close);
            output.finish();
        }

        @Override
        public boolean hasPendingOutput() {
            return output.hasPendingOutput();
        }

        @Override
        public void printOutput(JobResult result, Screen target) {
            output.printOutput(result, target);
        }

        @Override
        public void printErrorOutput(JobResult result, Screen target) {
            output.printErrorOutput(result, target);
        }

        @Override
        public void close() {
            files.ifPresent(StoredFiles::close);
            output.close();
        }
    }
}
