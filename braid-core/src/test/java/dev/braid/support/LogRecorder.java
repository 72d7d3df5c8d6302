package dev.braid.support;

import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Records log messages during a test. Nothing is printed, because tests provoke thousands of messages. */
public final class LogRecorder implements BeforeEachCallback, AfterEachCallback {

    private static volatile @Nullable LogRecorder current;

    private final List<String> messages = Collections.synchronizedList(new ArrayList<>());

    /** Receives each message on the logging thread. */
    private volatile Consumer<String> listener = _ -> {};

    /** Creates a recorder. A test class registers the recorder as an extension, which makes it active during each test. */
    public LogRecorder() {}

    /** Sets a listener that receives each message as it is recorded. */
    public void setListener(Consumer<String> listener) {
        this.listener = listener;
    }

    public List<String> messages() {
        return List.copyOf(messages);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        current = this;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        current = null;
    }

    record Recorder(String name) implements System.Logger {

        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isLoggable(Level level) {
            return name.equals("dev.braid") && current != null;
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
            log(message);
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
            log(values == null || values.length == 0 ? format : MessageFormat.format(format, values));
        }

        private void log(String message) {
            LogRecorder recording = current;
            if (recording != null && isLoggable(Level.WARNING)) {
                recording.messages.add(message);
                recording.listener.accept(message);
            }
        }
    }
}
