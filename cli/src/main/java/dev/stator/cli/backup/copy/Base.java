package dev.stator.cli.backup.copy;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.DamagedFile;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.text.PrintableText;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The backup that an incremental one is compared with: its last ancestor. Any thread. */
final class Base {
    private final BackupFolder folder;
    private final List<KeyList.Piece> pieces;
    private final Messages messages;
    private final AtomicBoolean isDamaged = new AtomicBoolean();

    Base(BackupFolder folder, Messages messages) throws IOException {
        this.folder = folder;
        this.pieces = folder.manifest()
                .orElseThrow(() -> new IOException("its ancestor " + PrintableText.all(folder.name()) + " is missing"))
                .keyList();
        this.messages = messages;
    }

    /** The keys of a damaged piece are absent from the list, so they are copied again. */
    KeyList keyList() {
        return new KeyList(folder, pieces, (piece, cause) -> {
            if (!(cause instanceof DamagedFile) || Thread.currentThread().isInterrupted()) {
                throw cause;
            } else if (!isDamaged.getAndSet(true)) {
                folder.noteDamage(String.valueOf(cause.getMessage()));
                messages.warn("the backup " + PrintableText.all(folder.name()) + " is damaged: " + cause.getMessage()
                        + "; the keys that it lists are copied again, and the next backup is a full one");
            }
        });
    }
}
