/**
 * The methods {@code Commit} and {@code CommitStream}. Both pass the encoded transaction to {@code
 * commit.CommitPipeline}, whose package describes the rest of the write path.
 */
@NullMarked
package dev.ordinal.server.rpc.commit;

import org.jspecify.annotations.NullMarked;
