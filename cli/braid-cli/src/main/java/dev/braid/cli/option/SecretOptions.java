package dev.braid.cli.option;

import dev.braid.cli.cluster.SecretSetting;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.ClusterSecret;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects and reads the cluster secret. Files are opened through the C library, because the JDK cannot open a non-ASCII path in the locale
 * of a cron job or a service.
 *
 * @param file the value of {@code --secret-file}
 * @param isDisabled whether {@code --no-secret} was given
 */
public record SecretOptions(Optional<Bytes> file, boolean isDisabled) {

    static final String FILE = "--secret-file";
    static final String NONE = "--no-secret";
    static final String EXAMPLE = "/run/secrets/braid";

    /** Larger than any valid secret. Limits how much is read if the path refers to a device or the wrong file. */
    private static final int MAX_BYTES = 65_536;

    public static SecretOptions of(OptionValues options) {
        return new SecretOptions(options.bytes(SubcommandOptions.SECRET_FILE), options.get(SubcommandOptions.NO_SECRET).isPresent());
    }

    /** Returns the default file; empty if this user has no home directory. */
    public static Optional<Bytes> defaultFile(Console console) {
        String config = console.variable("XDG_CONFIG_HOME").latin1();
        if (config.startsWith("/")) {
            return Optional.of(new Bytes(config + "/braid/cluster-secret"));
        }
        // A service often has no HOME, or keeps root's HOME after dropping privileges. Fall back to the account's home directory.
        return Stream.of(console.variable("HOME"), Bytes.of(System.getProperty("user.home", "")))
                .filter(home -> home.latin1().startsWith("/") && !FileStatus.isForbidden(home))
                .findFirst()
                .map(home -> new Bytes(home.latin1() + "/.config/braid/cluster-secret"));
    }

    /**
     * Returns the value of {@code --secret-file}, if given. An empty value is an error rather than the default, because it usually comes
     * from an unset shell variable.
     */
    public Optional<Bytes> namedFile() throws UsageException {
        if (file.isPresent() && file.get().latin1().isEmpty()) {
            throw new UsageException(FILE + " '': the file name is empty; specify a file, as in " + FILE + " " + EXAMPLE);
        }
        return file;
    }

    /**
     * Reads the secret. The result is absent only if {@code --no-secret} was given, or if no file was specified and the
     * default file does not exist or the user has no home directory.
     *
     * @throws UsageException if the secret cannot be used
     */
    public SecretSetting read(Console console) throws UsageException {
        if (namedFile().isPresent()) {
            if (isDisabled) {
                throw new UsageException(FILE + " and " + NONE + ": these options contradict each other; omit one of them");
            }
            return readNamed(file.get());
        }
        if (isDisabled) {
            return new SecretSetting.Absent(NONE + " was given");
        }
        Optional<Bytes> usual = defaultFile(console);
        if (usual.isEmpty()) {
            return new SecretSetting.Absent("this user has no home directory");
        }
        return FileStatus.isAbsent(usual.get()) ? new SecretSetting.Absent(usual.get() + " does not exist") : readDefault(usual.get());
    }

    private static SecretSetting readNamed(Bytes file) throws UsageException {
        try (FdInput in = FdInput.open(file)) {
            return parse(in, file);
        } catch (IOException e) {
            throw unreadable(file, e, "check the path and its permissions, or copy the file from a member");
        }
    }

    /** Reads the default file, which must exist and be private. */
    public static SecretSetting readDefault(Bytes file) throws UsageException {
        try (FdInput in = FdInput.open(file)) {
            if (!FileStatus.isOwned(in)) {
                throw notPrivate(file, "belongs to another user; change its owner with chown");
            }
            if (!FileStatus.isOwnerOnly(in)) {
                throw notPrivate(file, "is accessible to other users; restrict it with chmod 600");
            }
            return parse(in, file);
        } catch (IOException e) {
            throw unreadable(file, e, "check the permissions and symbolic links on that path, or use " + FILE + " or " + NONE);
        }
    }

    private static SecretSetting parse(FdInput in, Bytes file) throws IOException, UsageException {
        try {
            return new SecretSetting.Present(ClusterSecret.of(in.readNBytes(MAX_BYTES), file.toString()), file);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private static UsageException unreadable(Bytes file, IOException cause, String remedy) {
        return new UsageException("cannot read the cluster secret in " + file + ": " + cause.getMessage() + "; " + remedy);
    }

    private static UsageException notPrivate(Bytes file, String problem) {
        return new UsageException("the cluster secret in " + file + " " + problem + ", or pass it with " + FILE + " to use it as is");
    }
}
