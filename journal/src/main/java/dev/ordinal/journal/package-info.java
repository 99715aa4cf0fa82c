/**
 * The journal's API for the server. A {@link dev.ordinal.journal.Journal} applies the slots that
 * consensus has decided, stores the result, and serves reads and subscriptions. It does not depend
 * on consensus.
 */
@NullMarked
package dev.ordinal.journal;

import org.jspecify.annotations.NullMarked;
