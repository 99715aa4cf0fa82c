package dev.ordinal.server.rpc.read;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;

/**
 * A validated {@link ListHoldersRequest}.
 *
 * @param rows the part of its range that no earlier page has covered
 */
public record HolderQuery(Key pool, KeyRange rows, int rowsMax) {
  /** Throws the error for the caller if the request is invalid. */
  public static HolderQuery of(ListHoldersRequest request) {
    if (request.getPool().isEmpty()) {
      throw Errors.of(ErrorReason.EMPTY_KEY, "the key of a pool must have at least 1 byte");
    }
    KeyRange rows = ReadQuery.range(request.getRange());
    if (!request.getContinuation().isEmpty()) {
      rows = ReadQuery.rest(rows, ReadQuery.key(request.getContinuation()));
    }
    return new HolderQuery(
        ReadQuery.key(request.getPool()), rows, ReadQuery.rows(request.getLimit()));
  }
}
