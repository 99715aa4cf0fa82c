package dev.ordinal.server.rpc.read;

import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.RpcCall;

/** The method {@code ListHolders}. */
public final class HolderCalls {
  private final PageReader pages;

  public HolderCalls(PageReader pages) {
    this.pages = pages;
  }

  public void list(ListHoldersRequest request, RpcCall<ReadReply> call) {
    HolderQuery query = HolderQuery.of(request);
    call.admit();
    call.read(
        ReadConsistency.LINEARIZABLE,
        request.getHistory(),
        _ -> call.inPool(TrafficClass.PAGE, () -> answer(query, call)));
  }

  private void answer(HolderQuery query, RpcCall<ReadReply> call) {
    ReadReply page = pages.holders(query);
    // This checks the right again, since the rules may have changed up to the page's order ID.
    call.run(() -> call.answer(page));
  }
}
