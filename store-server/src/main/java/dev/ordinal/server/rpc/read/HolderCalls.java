package dev.ordinal.server.rpc.read;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.RpcCall;

/** The method {@code ListHolders}. */
public final class HolderCalls {
  private final Journal journal;
  private final PageReader pages;
  private final Authorizer access;

  public HolderCalls(Journal journal, PageReader pages, Authorizer access) {
    this.journal = journal;
    this.pages = pages;
    this.access = access;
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
    FeatureLevel needed = FeatureLevel.V0_8;
    if (!journal.head().settings().level().isAtLeast(needed)) {
      throw Errors.tooNew(new Limits.TooNew("a list of holders", needed), access.heldUpBy(needed));
    }
    ReadReply page = pages.holders(query);
    // This checks the right again, since the rules may have changed up to the page's order ID.
    call.run(() -> call.answer(page));
  }
}
