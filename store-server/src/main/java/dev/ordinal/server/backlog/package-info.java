/**
 * Decides which of the waiting proposals the leader hands to consensus, and when. PURE.
 *
 * <p>The log is applied in order, so whatever is in it delays everybody. {@code Window} therefore
 * keeps only a short time of work in consensus, as {@code CostModel} measures it. The rest waits in
 * {@code FairQueue}, where a light client overtakes it, and where it can still be refused without
 * an unknown outcome. {@code Backlog} joins the three. docs/internals/admission.md has the reasons.
 */
@NullMarked
package dev.ordinal.server.backlog;

import org.jspecify.annotations.NullMarked;
