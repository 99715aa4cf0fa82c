/**
 * What happened in a run, as values: what clients asked for and were told, when, and what the
 * journal holds. Nothing here knows how a run was made, by simulation or by real processes; keys
 * and texts are compared as the store compares their bytes if every character stands for one byte.
 *
 * <p>There are three independent judgments of a history. {@code JournalJudge} trusts order IDs and
 * replays what clients asked for; {@code AppendJudge} and {@code RegisterJudge} trust nobody and
 * look only at what clients saw, and when. If the first is content and another is not, order IDs
 * lie; if it is the other way round, the journal or a subscription does. {@code PoolJudge} also
 * checks the sums of resource pools, and {@code PlacerJudge} the answers of the placer. PURE.
 */
@NullMarked
package dev.ordinal.chaos.history;

import org.jspecify.annotations.NullMarked;
