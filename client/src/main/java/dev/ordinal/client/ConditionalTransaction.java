package dev.ordinal.client;

import com.google.protobuf.TextFormat;
import dev.ordinal.client.internal.wire.EncodedTransaction;
import dev.ordinal.client.internal.wire.Limits;
import dev.ordinal.client.internal.wire.TransactionCodec;
import dev.ordinal.common.Internal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A transaction whose conditions choose its writes. The store evaluates them when it applies the
 * transaction, so it needs no snapshot and never conflicts.
 *
 * <pre>{@code
 * Evaluation result =
 *     client.evaluate(
 *         ConditionalTransaction.of(
 *             Step.when(Condition.on(leader).absent())
 *                 .then(Step.put(leader, me))
 *                 .otherwise(Step.put(standby, me))));
 * }</pre>
 *
 * <p>All conditions see the state before the transaction, and the writes on the chosen path are
 * atomic. It is immutable, and each {@link OrdinalClient#evaluate} is a transaction of its own.
 */
public final class ConditionalTransaction {
  /** The most steps of one transaction, over all branches. It may have as many conditions. */
  public static final int STEPS_MAX = 4096;

  /** How deep branches may be nested. */
  public static final int DEPTH_MAX = 32;

  private final List<dev.ordinal.proto.store.v1.Step> steps;
  private final Map<String, String> labels;
  private final EncodedTransaction encoded;

  private ConditionalTransaction(
      List<dev.ordinal.proto.store.v1.Step> steps, Map<String, String> labels, boolean session) {
    Limits.check(steps, labels);
    this.steps = steps;
    this.labels = labels;
    this.encoded = new EncodedTransaction(TransactionCodec.encode(labels, steps), session, false);
  }

  /**
   * A transaction of at least one step.
   *
   * @throws IllegalArgumentException if it exceeds a limit; the message says what is allowed
   */
  public static ConditionalTransaction of(Step... steps) {
    return new ConditionalTransaction(Step.messages(steps), Map.of(), true);
  }

  /** A copy with one more label, see {@link Transaction.Builder#label}. */
  public ConditionalTransaction label(String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(labels);
    more.put(name, value);
    return new ConditionalTransaction(steps, more, encoded.usesSession());
  }

  /** A copy that is sent without a session, see {@link Transaction.Builder#withoutSession}. */
  public ConditionalTransaction withoutSession() {
    return new ConditionalTransaction(steps, labels, false);
  }

  /**
   * The transaction encoded as in {@code transaction.proto}, without a session, for the simulators.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag.
  public byte[] toBytes() {
    return encoded.bytes().toByteArray();
  }

  EncodedTransaction encoded() {
    return encoded;
  }

  @Override
  public String toString() {
    var message = dev.ordinal.proto.store.v1.Transaction.newBuilder().addAllSteps(steps);
    labels.forEach((name, value) -> message.addLabelsBuilder().setName(name).setValue(value));
    return "ConditionalTransaction["
        + TextFormat.printer().emittingSingleLine(true).printToString(message).strip()
        + "]";
  }
}
