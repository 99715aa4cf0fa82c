/** ZooKeeper as {@code bench compare} measures it. */
@NullMarked
package dev.ordinal.bench.zookeeper;

import org.jspecify.annotations.NullMarked;
