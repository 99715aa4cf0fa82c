package dev.ordinal.server.forward;

import dev.ordinal.consensus.entry.Payload;
import java.util.function.Consumer;

/**
 * One attempt to write, as the leader gets it.
 *
 * @param command an encoded {@code Command} message
 * @param isTransaction saves decoding the command twice
 * @param result called once; must not block
 */
record Write(Payload command, boolean isTransaction, Consumer<WriteResult> result) {}
