/**
 * What the adapters of databases share: these check capacity in the server, and have no watches.
 */
@NullMarked
package dev.ordinal.bench.database;

import org.jspecify.annotations.NullMarked;
