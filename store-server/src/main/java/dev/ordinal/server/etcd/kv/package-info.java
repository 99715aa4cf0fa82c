/**
 * PURE. etcd's requests in terms of the journal: which keys they mean, which steps they commit, and
 * what they answer. A revision is an order ID.
 */
@NullMarked
package dev.ordinal.server.etcd.kv;

import org.jspecify.annotations.NullMarked;
