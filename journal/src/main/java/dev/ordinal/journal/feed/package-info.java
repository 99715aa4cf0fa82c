/**
 * The change feed, like etcd's watch: committed records, in order and without gaps. It is
 * pull-based. A subscription is a cursor in the journal, and has no queue.
 */
@NullMarked
package dev.ordinal.journal.feed;

import org.jspecify.annotations.NullMarked;
