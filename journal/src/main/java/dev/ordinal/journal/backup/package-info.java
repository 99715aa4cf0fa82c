/** PURE: the logical state that a backup holds, its digest, and the replay of later changes. */
@NullMarked
package dev.ordinal.journal.backup;

import org.jspecify.annotations.NullMarked;
