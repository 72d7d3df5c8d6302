package dev.braid.cli.admin;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.Folder;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.ClusterSecret;
import java.io.IOException;
import java.util.UUID;

/** Creates private files that hold a new cluster secret. */
final class SecretFile {

    private SecretFile() {}

    /** Like {@link #create}, but first creates the directories of the default file. */
    static boolean createDefault(Bytes file) throws IOException {
        Folder.createPrivate(parent(parent(file))); // otherwise a lax umask would let others remove the secret
        Folder.createPrivate(parent(file));
        return create(file);
    }

    private static Bytes parent(Bytes path) {
        return new Bytes(path.latin1().substring(0, path.latin1().lastIndexOf('/')));
    }

    /**
     * Creates the file, or returns false if it exists. The secret is written under another name and then linked, so that a member that
     * starts at the same time never reads an empty file. Renaming would replace a secret that such a member already uses.
     */
    static boolean create(Bytes file) throws IOException {
        Bytes draft = new Bytes(file.latin1() + "." + UUID.randomUUID());
        try {
            write(draft);
            if (!FdFile.tryLink(draft, file)) {
                write(file); // fails too, unless the cause was a file system without hard links
            }
            return true;
        } catch (IOException e) {
            if (FdFile.exists(file)) {
                return false;
            }
            throw e;
        } finally {
            FdFile.delete(draft);
        }
    }

    private static void write(Bytes file) throws IOException {
        byte[] content = Bytes.of(ClusterSecret.generateText() + "\n").toArray();
        FdFile out = FdFile.create(file); // fails if a file or link already exists; the check is atomic
        try (out) {
            out.write(content);
        } catch (IOException e) {
            FdFile.delete(file); // a partial secret would block the next attempt
            throw e;
        }
    }
}
