/**
 * The arithmetic of resource pools. A replica calculates with numbers. Clients, records and digests
 * see a canonical text, which only this package reads. PURE.
 */
@NullMarked
package dev.ordinal.journal.pool;

import org.jspecify.annotations.NullMarked;
