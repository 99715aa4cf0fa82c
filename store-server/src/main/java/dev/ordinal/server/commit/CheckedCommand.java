package dev.ordinal.server.commit;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.transaction.Command;

/** A transaction that is ready for the log. {@code encoded} decodes to {@code submit}. */
record CheckedCommand(Payload encoded, Command.Submit submit) {}
