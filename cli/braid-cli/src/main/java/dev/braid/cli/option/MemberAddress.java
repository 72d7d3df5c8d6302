package dev.braid.cli.option;

import dev.braid.cli.console.UsageException;
import java.util.List;
import java.util.regex.Pattern;

/** Parses the addresses of members. */
public final class MemberAddress {

    private static final Pattern ADDRESS = Pattern.compile("(?:[^\\s:,\\[\\]]+|\\[[0-9a-fA-F:.]+]):(\\d{1,5})");
    private static final int MAX_PORT = 65_535;

    private MemberAddress() {}

    /**
     * Parses a comma-separated list of addresses.
     *
     * @param prefix the prefix for error messages, such as {@code "--join "}; empty for an operand
     */
    public static List<String> parseAll(String prefix, String list) throws UsageException {
        List<String> addresses = List.of(list.split(",", -1));
        for (String address : addresses) {
            var match = ADDRESS.matcher(address);
            int port = match.matches() ? Integer.parseInt(match.group(1)) : 0;
            if (port < 1 || port > MAX_PORT) {
                throw new UsageException(prefix + (address.isEmpty() ? "''" : address)
                        + ": invalid member address; use HOST:PORT, such as 10.0.0.5:5701, or a comma-separated list");
            }
        }
        return addresses;
    }
}
