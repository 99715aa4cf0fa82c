/** etcd as {@code bench compare} measures it. */
@NullMarked
package dev.ordinal.bench.etcd;

import org.jspecify.annotations.NullMarked;
