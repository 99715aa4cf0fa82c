/** Valkey, through valkey-java. */
@NullMarked
package dev.ordinal.bench.valkey;

import org.jspecify.annotations.NullMarked;
