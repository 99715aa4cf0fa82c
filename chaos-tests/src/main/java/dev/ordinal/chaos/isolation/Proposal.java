package dev.ordinal.chaos.isolation;

import dev.ordinal.server.backlog.Waiter;
import java.util.function.Consumer;

/**
 * One attempt of a client.
 *
 * @param cost the true time for which it occupies the leader's state machine
 * @param answered is told whether it has committed
 */
record Proposal(Shape shape, long cost, Waiter waiter, Consumer<Boolean> answered) {}
