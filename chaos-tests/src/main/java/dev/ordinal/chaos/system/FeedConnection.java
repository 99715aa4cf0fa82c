package dev.ordinal.chaos.system;

import dev.ordinal.journal.feed.Subscription;

/** A subscription in one life of one replica. */
record FeedConnection(int node, StoreTwin twin, int life, Subscription subscription) {
  boolean isAlive(RunContext context) {
    return twin.life() == life && twin.equals(context.twinAt(node));
  }
}
