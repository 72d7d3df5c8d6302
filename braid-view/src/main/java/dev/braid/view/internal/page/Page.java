package dev.braid.view.internal.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Bundles the page's sources into one self-contained HTML file. The JavaScript modules are concatenated in dependency order with their
 * imports removed, so top-level names must be unique across all modules.
 */
public final class Page {

    private static final Pattern IMPORT = Pattern.compile("(?m)^import \\{[^}]*} from '\\./([\\w-]+\\.js)';\\n");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export (?=class|const|function|async|let)");

    /** Matches a line that contains only a comment. Such lines are stripped to save space, because every report embeds the scripts. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(//.*|/\\*\\*.*\\*/)\\n");

    private Page() {}

    /** Returns the HTML of a report, to which the caller appends the data. */
    public static String html() {
        return html("");
    }

    /** Returns the HTML of a live dashboard that receives its data as server-sent events. */
    public static String liveHtml() {
        return html("connect-src 'self'; ").replaceFirst("<html", "<html data-live");
    }

    /**
     * Returns the HTML of a live dashboard that polls a subpath of its own URL for data.
     *
     * @param headers the extra headers to send with each cancellation request
     */
    public static String polledHtml(Map<String, String> headers) {
        String query = headers.entrySet().stream()
                .map(header -> encode(header.getKey()) + "=" + encode(header.getValue()))
                .collect(Collectors.joining("&amp;"));
        return html("connect-src 'self'; ").replaceFirst("<html", "<html data-live=\"polled\" data-headers=\"" + query + "\"");
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String html(String permissions) {
        String chart = resource("uPlot.iife.min.js");
        String script = script();
        String style = resource("uPlot.min.css") + resource("page.css");
        String policy = "default-src 'none'; " + permissions + "img-src data:; base-uri 'none'; form-action 'none'; style-src " + hash(style)
                + "; script-src " + hash(chart) + " " + hash(script);
        return resource("page.html")
                .replace("<!-- style -->", "<meta http-equiv=\"Content-Security-Policy\" content=\"" + policy + "\">\n<style>" + style + "</style>")
                .replace("<!-- uplot -->", "<script>" + chart + "</script>")
                .replace("<!-- script -->", "<script type=\"module\">" + script + "</script>");
    }

    private static String script() {
        Map<String, String> modules = new LinkedHashMap<>();
        addModule("main.js", modules);
        return String.join("", modules.values());
    }

    /** Adds a module, preceded by its dependencies. */
    private static void addModule(String name, Map<String, String> modules) {
        if (modules.containsKey(name)) {
            return;
        }
        String source = COMMENT.matcher(resource(name)).replaceAll("");
        Matcher imports = IMPORT.matcher(source);
        while (imports.find()) {
            addModule(imports.group(1), modules);
        }
        modules.put(name, EXPORT.matcher(IMPORT.matcher(source).replaceAll("")).replaceAll(""));
    }

    private static String hash(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e); // every JDK supports SHA-256
        }
    }

    private static String resource(String name) {
        try (InputStream in = Page.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("a resource is missing from braid-view: " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
