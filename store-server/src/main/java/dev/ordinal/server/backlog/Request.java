package dev.ordinal.server.backlog;

import dev.ordinal.consensus.core.Event;

/** A proposal for consensus, with what the {@link Backlog} needs to know of it. */
public record Request(Event.Proposed proposed, Work work, Waiter waiter) {}
