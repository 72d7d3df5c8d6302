package dev.braid.cli.console;

/** The version of this command. */
public final class Version {

    private Version() {}

    /** Returns the number of the version, such as {@code 1.0.0}. */
    public static String number() {
        var module = Version.class.getModule().getDescriptor();
        return module == null ? "(unpackaged)" : module.rawVersion().orElse("(unpackaged)");
    }
}
