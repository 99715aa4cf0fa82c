package dev.ordinal.manager.catalog;

import com.google.common.base.Suppliers;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Names the caller of the request that the current thread serves. Each transaction of the request
 * gets two labels, and writes its own {@link ChangeRecord}. So a change and its record commit
 * together, whatever crashes. For one thread.
 */
@Internal
public final class Attribution {
  public static final String CALLER_LABEL = "caller";
  public static final String OPERATION_LABEL = "operation";

  private static final ScopedValue<Attribution> CURRENT = ScopedValue.newInstance();

  /** Two labels of this length fit into a transaction in any script. */
  private static final int LABEL_LENGTH_MAX = 140;

  private static final int TEXT_LENGTH_MAX = 400;

  private final OrdinalClient client;
  private final String id;
  private final Supplier<String> caller;
  private final String operation;
  private final Function<List<Key>, List<String>> resourcesOf;
  private Supplier<Subject> subject = () -> new Subject(List.of(), "");
  private @Nullable String cluster;
  private boolean keepsRecords = true;
  private int records;
  private BooleanSupplier hasCaller = () -> true;
  private boolean hasAttemptWritten;
  private boolean mayHaveCommitted;

  /** What a request names. Its records have these names if the written keys give none. */
  @Internal
  public record Subject(List<String> names, String detail) {}

  /**
   * Creates the attribution of one request.
   *
   * @param client only its transactions belong to the request
   * @param id no other request has it
   * @param caller is asked only if the request writes or is refused
   * @param resourcesOf names the resources that have these keys, which are all under {@code ecs/}
   */
  public Attribution(
      OrdinalClient client,
      String id,
      Supplier<String> caller,
      String operation,
      Function<List<Key>, List<String>> resourcesOf) {
    this.resourcesOf = resourcesOf;
    this.client = client;
    this.id = id;
    this.caller = Suppliers.memoize(() -> Phrases.cut(caller.get(), LABEL_LENGTH_MAX));
    this.operation = Phrases.cut(operation, LABEL_LENGTH_MAX);
  }

  public Attribution about(Supplier<Subject> asked) {
    subject = Suppliers.memoize(asked::get);
    return this;
  }

  /**
   * Writes only labels. That is for programs whose steady calls would push all other records out.
   */
  public Attribution withoutRecords() {
    keepsRecords = false;
    return this;
  }

  /** Lets the request begin commits only while its caller waits for it. */
  public Attribution onlyWhile(BooleanSupplier callerWaits) {
    hasCaller = callerWaits;
    return this;
  }

  /** Returns whether a change has committed, or has an unknown outcome. */
  public boolean mayHaveCommitted() {
    return mayHaveCommitted;
  }

  private void requireCaller() {
    if (!hasCaller.getAsBoolean()) {
      throw new EcsException(EcsException.Kind.SERVER, "The caller has left.");
    }
  }

  private void note(Outcome outcome) {
    mayHaveCommitted |= outcome.isCommitted() || outcome instanceof Outcome.Unknown;
  }

  /** Serves the request on this thread. */
  public <T, X extends Throwable> T serve(ScopedValue.CallableOp<T, X> request) throws X {
    return ScopedValue.where(CURRENT, this).call(request);
  }

  /** Notes the cluster of the current request, if there is one. Returns that cluster. */
  public static String inCluster(String name) {
    if (CURRENT.isBound()) {
      CURRENT.get().cluster = Phrases.cut(name, TEXT_LENGTH_MAX);
    }
    return name;
  }

  /** Returns the request that the current thread serves with this client. */
  public static Optional<Attribution> of(OrdinalClient client) {
    return CURRENT.isBound() && CURRENT.get().client.equals(client)
        ? Optional.of(CURRENT.get())
        : Optional.empty();
  }

  public String caller() {
    return caller.get();
  }

  public SortedMap<String, String> labels() {
    return new TreeMap<>(Map.of(CALLER_LABEL, caller(), OPERATION_LABEL, operation));
  }

  /**
   * Returns the write of the record for groups that commit together; empty if they write nothing.
   */
  public Optional<Operation> recordOf(List<Group> groups) {
    if (!keepsRecords
        || groups.stream()
            .allMatch(group -> group.alternatives().getFirst().operations().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        write(ChangeRecord.Kind.CHANGE, resourcesOf.apply(keysOf(groups)), subject.get().detail()));
  }

  private static List<Key> keysOf(List<Group> groups) {
    return groups.stream()
        .flatMap(group -> group.alternatives().getFirst().operations().stream())
        .map(Operation::key)
        .filter(key -> key.startsWith(Keys.ROOT))
        .map(key -> key.startsWith(ArchiveKeys.ROOT) ? ArchiveKeys.live(key) : key)
        .toList();
  }

  /** Returns the transaction that records a shell or a refusal. */
  public Transaction recordOf(ChangeRecord.Kind kind, List<String> resources, String detail) {
    Transaction.Builder transaction = Transaction.blind().operation(write(kind, resources, detail));
    labels().forEach(transaction::label);
    return transaction.build();
  }

  private Operation write(ChangeRecord.Kind kind, List<String> resources, String detail) {
    long now = client.host().clock().millis();
    List<String> names =
        (resources.isEmpty() ? subject.get().names() : resources)
            .stream().map(name -> Phrases.cut(name, TEXT_LENGTH_MAX)).toList();
    ChangeRecord record =
        new ChangeRecord(
            kind,
            new Moment(now),
            caller(),
            operation,
            cluster,
            names,
            Phrases.cut(detail, TEXT_LENGTH_MAX));
    return Operation.put(kind.key(now, id + "." + records++), Documents.write(record)).asBlind();
  }

  /** Works like {@link OrdinalClient#transact}, as a part of the current request. */
  public static <T> Transacted<T> transact(
      OrdinalClient client, Function<TransactionView, T> body) {
    return transact(client, client::transact, body);
  }

  /** The same on a mirror, and with further labels. */
  static <T> Transacted<T> transact(
      OrdinalClient client,
      Mirror mirror,
      Map<String, String> labels,
      Function<TransactionView, T> body) {
    return transact(
        client,
        each ->
            client.transact(
                mirror,
                view -> {
                  labels.forEach(view::label);
                  return each.apply(view);
                }),
        body);
  }

  private static <T> Transacted<T> transact(
      OrdinalClient client,
      Function<Function<TransactionView, T>, Transacted<T>> method,
      Function<TransactionView, T> body) {
    Attribution request = of(client).orElse(null);
    if (request == null) {
      return method.apply(body);
    }
    Transacted<T> done = method.apply(view -> request.write(view, body, true));
    if (mayBeForRecord(done.outcome())) {
      done = method.apply(view -> request.write(view, body, false));
    }
    if (request.hasAttemptWritten) {
      request.note(done.outcome());
    }
    return done;
  }

  private <T> T write(TransactionView view, Function<TransactionView, T> body, boolean isRecorded) {
    GroupView writes = new GroupView(view);
    T result = body.apply(writes);
    writes.writeTo(view);
    hasAttemptWritten = writes.operations() > 0;
    if (hasAttemptWritten) {
      labels().forEach(view::label);
      recordOf(List.of(writes.group())).filter(_ -> isRecorded).ifPresent(view::operation);
      requireCaller();
    }
    return result;
  }

  /** Commits a transaction of one group, as a part of the current request. */
  public static Outcome commit(OrdinalClient client, Transaction.Builder transaction) {
    Optional<Attribution> request = of(client);
    request.ifPresent(each -> each.labels().forEach(transaction::label));
    Transaction plain = transaction.build();
    return request
        .flatMap(each -> each.recordOf(plain.groups()))
        .map(record -> commitAsIs(client, transaction.operation(record).build()))
        .filter(outcome -> !mayBeForRecord(outcome))
        .orElseGet(() -> commitAsIs(client, plain));
  }

  /** Commits as a part of the current request, but adds no labels and no record. */
  public static Outcome commitAsIs(OrdinalClient client, Transaction transaction) {
    Optional<Attribution> request = of(client);
    request.ifPresent(Attribution::requireCaller);
    Outcome outcome = client.commit(transaction);
    request.ifPresent(each -> each.note(outcome));
    return outcome;
  }

  /**
   * Whether the store may take the change without its record. A full store takes deletions, and an
   * identity may have the right to write only a few keys.
   */
  private static boolean mayBeForRecord(Outcome outcome) {
    return outcome instanceof Outcome.Invalid
        || (outcome instanceof Outcome.NotAccepted refusal && refusal.isStoreFull());
  }
}
