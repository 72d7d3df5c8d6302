package dev.braid.cli.console;

/** The version of this command. */
public final class Version {

    private Version() {}

    /** Returns the version number, such as {@code 1.0.0}. */
    public static String number() {
        var module = Version.class.getModule().getDescriptor();
        return module == null ? "(unpackaged)" : module.rawVersion().orElse("(unpackaged)");
    }
}
