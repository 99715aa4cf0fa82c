/** PostgreSQL, through its JDBC driver. */
@NullMarked
package dev.ordinal.bench.postgresql;

import org.jspecify.annotations.NullMarked;
