/**
 * Recognises a disk that went back in time, or a copy of a disk, from what others have seen of it.
 * Knows nothing of connections or files. PURE.
 */
@NullMarked
package dev.ordinal.consensus.disk;

import org.jspecify.annotations.NullMarked;
