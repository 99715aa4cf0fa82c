package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.Message;

/** A message on its way. */
record Envelope(int from, int to, Message message) {}
