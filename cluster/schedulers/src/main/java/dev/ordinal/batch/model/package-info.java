/** The jobs and queues in the store. PURE. */
@NullMarked
package dev.ordinal.batch.model;

import org.jspecify.annotations.NullMarked;
