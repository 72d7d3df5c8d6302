package dev.braid.view.internal.log;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Writes JSON that is safe to embed in HTML: {@code <} is escaped, so no string can close the enclosing script element. */
public final class JsonLine {

    private static final JsonFactory FACTORY = new JsonFactoryBuilder().characterEscapes(new HtmlEscapes()).build();

    /** Writes the fields of a JSON object. */
    @FunctionalInterface
    public interface Fields {

        void write(JsonGenerator json) throws IOException;
    }

    private JsonLine() {}

    /** Returns a single-line JSON object with the given fields. */
    public static String of(Fields fields) {
        var text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a StringWriter never throws IOException
        }
        return text.toString();
    }

    private static final class HtmlEscapes extends CharacterEscapes {

        private static final long serialVersionUID = 1;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            codes['<'] = ESCAPE_STANDARD;
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return null; // non-ASCII characters need no escaping
        }
    }
}
