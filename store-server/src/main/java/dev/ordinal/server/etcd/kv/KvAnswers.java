package dev.ordinal.server.etcd.kv;

import com.google.common.collect.Iterators;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.validation.ConditionCheck;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the answer to a request from the state before it. The outcome of a write holds only the
 * branches that it took, so the replica that was asked replays the request on a snapshot.
 */
public final class KvAnswers {
  private final LongFunction<KvView> history;
  private final long before;
  private final AnswerSize size;
  private final KvView start;
  private final Overlay overlay;

  /** Null unless the outcome tells it, so that the key need not be read. */
  private @Nullable Boolean deletedKeyExisted;

  /**
   * Prepares one answer.
   *
   * @param history the view of each revision
   * @param before the revision that the request saw
   */
  public KvAnswers(LongFunction<KvView> history, long before, AnswerSize size) {
    this.history = history;
    this.before = before;
    this.size = size;
    this.start = history.apply(before);
    this.overlay = new Overlay(start, before + 1);
  }

  /**
   * Answers a request without writes. Throws {@link EtcdFailure} if it reads a revision before
   * {@code oldest}, or one that does not exist yet.
   */
  public KvResult read(KvOp request, long oldest) {
    return run(request, txn -> txn.conditions().stream().allMatch(this::holds), oldest);
  }

  /**
   * Answers a committed request.
   *
   * @param path the result of each transaction that it reached
   * @param changed whether it made a revision
   */
  public KvResult replay(KvOp request, List<Boolean> path, boolean changed) {
    if (KvNeeds.onlyDeletesOneKey(request, path)) {
      deletedKeyExisted = changed;
    }
    Iterator<Boolean> branches = path.iterator();
    return run(request, _ -> branches.next(), 0);
  }

  private KvResult run(KvOp op, Predicate<KvOp.Txn> succeeds, long oldest) {
    return switch (op) {
      case KvOp.Range range -> range(range, oldest);
      case KvOp.Put put -> put(put);
      case KvOp.Delete delete -> delete(delete);
      case KvOp.Txn txn -> {
        boolean succeeded = succeeds.test(txn);
        List<KvResult> results = new ArrayList<>();
        for (KvOp each : succeeded ? txn.success() : txn.failure()) {
          results.add(run(each, succeeds, oldest));
        }
        yield new KvResult.Branched(revision(), succeeded, results);
      }
    };
  }

  private long revision() {
    return overlay.hasChanges() ? before + 1 : before;
  }

  private KvResult range(KvOp.Range range, long oldest) {
    EtcdError objection = Revisions.objection(range.revision(), oldest, before);
    if (objection != null) {
      throw objection.failure();
    }
    KvView view = range.revision() > 0 ? history.apply(range.revision()) : overlay.view();
    return RangeRead.of(view, range.keys(), range.options(), revision(), size);
  }

  private KvResult put(KvOp.Put put) {
    RowSource previous =
        put.returnsPrevious()
            ? RangeRead.of(start, KeyRange.of(put.key()), RangeOptions.ALL, before, size).rows()
            : RowSource.NONE;
    overlay.put(put);
    return new KvResult.Written(revision(), previous);
  }

  private KvResult delete(KvOp.Delete delete) {
    if (deletedKeyExisted != null) {
      return deleted(delete.keys(), deletedKeyExisted ? 1 : 0, RowSource.NONE);
    }
    RangeOptions options = delete.returnsPrevious() ? RangeOptions.ALL : RangeOptions.COUNT;
    KvResult.Rows found = RangeRead.of(overlay.view(), delete.keys(), options, before, size);
    return deleted(delete.keys(), found.count(), found.rows());
  }

  private KvResult deleted(KeyRange keys, long count, RowSource previous) {
    if (count > 0) {
      overlay.delete(keys);
    }
    return new KvResult.Deleted(revision(), count, previous);
  }

  private boolean holds(Condition condition) {
    boolean values = condition.operand() instanceof Condition.Content;
    var rows = new RowPages(start, KvNeeds.keysOf(condition), values).rows();
    return rows.hasNext()
        ? Iterators.all(rows, each -> ConditionCheck.holds(condition, each.row().version()))
        : ConditionCheck.holds(condition, null);
  }
}
