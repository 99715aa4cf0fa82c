package dev.ordinal.server.forward;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.server.backlog.Waiter;
import java.util.function.Consumer;

/**
 * One attempt to write, as the leader gets it.
 *
 * @param command an encoded {@code Command} message
 * @param isTransaction saves decoding the command twice
 * @param waiter who waits for it
 * @param result called once; must not block
 */
record Write(Payload command, boolean isTransaction, Waiter waiter, Consumer<WriteResult> result) {}
