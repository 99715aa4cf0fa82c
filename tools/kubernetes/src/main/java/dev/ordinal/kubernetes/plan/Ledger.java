package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Pool;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.kubernetes.plan.Subject.ClaimName;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rows of one Kubernetes cluster, at one order ID. Under the prefix, they are:
 *
 * <pre>
 * node/NODE                     a pool with the node's allocatable resources
 * pod/NAMESPACE/NAME/UID/NODE   a {@link Charge}
 * wait/NODE/UID                 what one of the {@link Waiters} needs
 * device/DEVICE                 a pool for one claim, see {@link Devices}
 * claim/NAMESPACE/NAME/UID/DEVICE
 * epoch                         "filling EPOCH" or "ready EPOCH"
 * cluster                       the UID of the Kubernetes cluster that these rows describe
 * </pre>
 *
 * <p>An <em>epoch</em> ends when rows may have been lost: that row is then missing, or names the
 * history from before a restore. No transaction that was planned in one epoch commits in another.
 *
 * @param cluster the UID of the cluster that this copy serves. It changes no other cluster's rows
 */
public record Ledger(String prefix, String cluster, ReadView view) {
  private static final String FILLING = "filling ";
  private static final String READY = "ready ";
  private static final Pattern CHARGE =
      Pattern.compile("(?:(creating)|resizing ([0-9]{1,18})|settled)(?: to (.+))?");

  /** An order ID, which means something only in its epoch. */
  public record Moment(String epoch, OrderId order) {
    public static final Moment NONE = new Moment("", OrderId.NONE);
  }

  /** A charge as it is stored. */
  record Entry(Row row, Charge charge) {}

  private Key stateKey() {
    return Key.of(prefix + "epoch");
  }

  private String state() {
    return view.get(stateKey()).map(row -> row.value().text()).orElse("");
  }

  public Key ownerKey() {
    return Key.of(prefix + "cluster");
  }

  /** The UID of the cluster that has taken the prefix, if one has. */
  public Optional<String> owner() {
    return view.get(ownerKey()).map(row -> row.value().text());
  }

  public boolean isOwn() {
    return owner().filter(cluster::equals).isPresent();
  }

  /** Takes a prefix that has no owner. */
  public Transaction take() {
    return reading().read(ownerKey()).put(ownerKey(), Value.of(cluster)).build();
  }

  /** Empty if there is none. */
  private String epoch() {
    String state = state();
    String epoch = state.substring(state.indexOf(' ') + 1);
    return epoch.startsWith(view.history() + "/") ? epoch : "";
  }

  public Moment moment() {
    return new Moment(epoch(), view.order());
  }

  public boolean hasEpoch() {
    return !epoch().isEmpty();
  }

  /** Whether all pods have been recorded in this epoch. */
  public boolean isReady() {
    return isOwn() && hasEpoch() && state().startsWith(READY);
  }

  /** Whether the epoch began by {@code moment}, and is not ready yet. */
  public boolean isFillingSince(Moment moment) {
    return !isReady() && view.get(stateKey()).filter(row -> precedes(row, moment)).isPresent();
  }

  /** Whether the last write to {@code row} was at or before {@code moment}. */
  boolean precedes(Row row, Moment moment) {
    return !moment.order().isBefore(row.modifiedAt()) && moment.epoch().equals(epoch());
  }

  /** Begins an epoch. A store that was formatted again may repeat its history, but not this ID. */
  public Transaction beginEpoch(String uniqueId) {
    Value state = Value.of(FILLING + view.history() + "/" + uniqueId);
    return asOwner().read(stateKey()).put(stateKey(), state).build();
  }

  public Transaction markReady() {
    return transaction().put(stateKey(), Value.of(READY + epoch())).build();
  }

  Transaction.Builder transaction() {
    return asOwner().require(Guard.valueEquals(stateKey(), Value.of(state())));
  }

  private Transaction.Builder asOwner() {
    return reading().require(Guard.valueEquals(ownerKey(), Value.of(cluster)));
  }

  /** It conflicts only with what it names, since many requests plan on one view. */
  private Transaction.Builder reading() {
    return Transaction.reading(view.history(), view.order());
  }

  /**
   * A transaction that conflicts with any change to the charges under this name. It reads no pool,
   * so different pods never conflict.
   */
  Transaction.Builder transaction(PodName pod) {
    return transaction().read(KeyRange.prefix(rowsOf(pod)));
  }

  public Key poolKey(String node) {
    return Key.of(prefix + "node/" + node);
  }

  public Optional<Pool> pool(String node) {
    return view.get(poolKey(node)).filter(Row::isPool).map(Row::pool);
  }

  public Key poolKey(DeviceName device) {
    return Key.of(prefix + "device/" + device.name());
  }

  Optional<Pool> pool(DeviceName device) {
    return view.get(poolKey(device)).filter(Row::isPool).map(Row::pool);
  }

  String rowsOf(ClaimName claim) {
    return prefix + "claim/" + claim.namespace() + "/" + claim.name() + "/";
  }

  private String rowsOf(PodName pod) {
    return prefix + "pod/" + pod.namespace() + "/" + pod.name() + "/";
  }

  /** The charges of all pods that have had this name. */
  List<Entry> entries(PodName pod) {
    String start = rowsOf(pod);
    return view.scan(KeyRange.prefix(start))
        .map(row -> new Entry(row, decode(pod, row.key().text().substring(start.length()), row)))
        .toList();
  }

  private static Charge decode(PodName pod, String uidAndNode, Row row) {
    String[] parts = uidAndNode.split("/", 2);
    Amounts amounts =
        row.allocations().stream().map(Allocation::amounts).findFirst().orElse(Amounts.NONE);
    long basis = Charge.SETTLED;
    Matcher value = CHARGE.matcher(row.value().text());
    if (value.matches()) {
      basis = value.group(1) == null ? basis : Charge.CREATING;
      basis = value.group(2) == null ? basis : Long.parseLong(value.group(2));
      amounts = value.group(3) == null ? amounts : Amounts.parse(value.group(3));
    }
    return new Charge(pod, parts[0], parts.length > 1 ? parts[1] : "", amounts, basis);
  }

  /** Writes a charge, which replaces the pod's earlier charge on that node. */
  Operation write(Charge charge, boolean isForced) {
    Key key = Key.of(rowsOf(charge.pod()) + charge.uid() + "/" + charge.node());
    String stage = "resizing " + charge.basis();
    if (charge.basis() <= Charge.CREATING) {
      stage = charge.basis() == Charge.CREATING ? "creating" : "settled";
    }
    if (!charge.hasNode()) {
      return Operation.put(key, Value.of(stage + " to " + charge.amounts()));
    }
    Demand demand = Demand.of(charge.amounts(), poolKey(charge.node()));
    return Operation.allocate(key, Value.of(stage), isForced ? demand.forced() : demand);
  }

  /** Everything that has rows. */
  public Stream<Subject> subjects() {
    return view.scan(KeyRange.prefix(prefix)).flatMap(row -> subjectOf(row.key()).stream());
  }

  /** The subject to which a key under the prefix belongs. */
  public Optional<Subject> subjectOf(Key key) {
    String[] parts = key.text().substring(prefix.length()).split("/", -1);
    if (parts.length == 2 && parts[0].equals("node")) {
      return Optional.of(new NodeName(parts[1]));
    }
    if (parts.length > 1 && parts[0].equals("device")) {
      return Optional.of(new DeviceName(key.text().substring((prefix + "device/").length())));
    }
    if (parts.length > 4 && parts[0].equals("claim")) {
      return Optional.of(new ClaimName(parts[1], parts[2]));
    }
    return parts.length == 5 && parts[0].equals("pod")
        ? Optional.of(new PodName(parts[1], parts[2]))
        : Optional.empty();
  }
}
