package dev.ordinal.cli.txn;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.JsonInput;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction as its JSON file has it; every field is optional but {@code groups}.
 *
 * @param readOrder the order ID that was read at; none: the transaction is blind as a whole
 * @param mode {@code KEYS} or {@code JOURNAL}
 * @param policy {@code ALL}, {@code INCREMENTAL} or {@code AT_LEAST}
 * @param atLeast with {@code AT_LEAST}: how many groups
 */
public record TransactionFile(
    @Nullable Long readOrder,
    @Nullable Mode mode,
    @Nullable PolicyName policy,
    @Nullable Integer atLeast,
    @Nullable Map<String, String> labels,
    @Nullable List<GroupJson> groups) {

  /** The names of {@link Policy}. */
  public enum PolicyName {
    ALL,
    INCREMENTAL,
    AT_LEAST
  }

  /** See {@link Group}: either {@code operations} or {@code alternatives}. */
  public record GroupJson(
      @Nullable List<String> read,
      @Nullable List<RangeJson> readRanges,
      @Nullable List<GuardJson> guards,
      @Nullable List<OperationJson> operations,
      @Nullable List<AlternativeJson> alternatives) {

    boolean reads() {
      return !each(read).isEmpty() || !each(readRanges).isEmpty();
    }

    Group group() {
      require(
          each(operations).isEmpty() || each(alternatives).isEmpty(),
          "a group has \"operations\" or \"alternatives\", not both");
      Group.Builder group = Group.builder();
      each(read).forEach(key -> group.read(Key.of(key)));
      each(readRanges).forEach(range -> group.read(range.range()));
      each(guards).forEach(guard -> group.require(guard.guard()));
      each(operations).stream().flatMap(OperationJson::operations).forEach(group::operation);
      each(alternatives).forEach(alternative -> group.alternative(alternative.alternative()));
      return group.build();
    }
  }

  /** See {@link Alternative}. */
  public record AlternativeJson(
      @Nullable List<GuardJson> guards, @Nullable List<OperationJson> operations) {
    Alternative alternative() {
      return new Alternative(
          each(guards).stream().map(GuardJson::guard).toList(),
          each(operations).stream().flatMap(OperationJson::operations).toList());
    }
  }

  /** {@code end} is exclusive; none: no upper end. */
  public record RangeJson(@JsonProperty(required = true) String start, @Nullable String end) {
    KeyRange range() {
      return end == null
          ? KeyRange.from(Key.of(start))
          : KeyRange.between(Key.of(start), Key.of(end));
    }
  }

  /** Parses a file. Throws {@link IllegalArgumentException} that says what is wrong. */
  public static TransactionFile parse(String text) {
    try {
      return JsonInput.read(text, TransactionFile.class);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException("not a transaction: " + malformed.getMessage(), malformed);
    }
  }

  /** The operations of all groups and alternatives. */
  Stream<OperationJson> operations() {
    return each(groups).stream()
        .flatMap(group ->
            Stream.concat(
                each(group.operations).stream(),
                each(group.alternatives).stream().flatMap(one -> each(one.operations).stream())));
  }

  /** The transaction; {@code history} is that of {@link #readOrder}. */
  public Transaction transaction(HistoryId history) {
    if (each(groups).isEmpty()) {
      throw new IllegalArgumentException("a transaction needs at least one group in \"groups\"");
    }
    checkReads();
    Transaction.Builder transaction =
        readOrder == null
            ? Transaction.blind()
            : Transaction.reading(history, OrderId.of(readOrder));
    if (mode != null) {
      transaction.mode(mode);
    }
    transaction.policy(acceptance());
    if (labels != null) {
      labels.forEach(transaction::label);
    }
    each(groups).forEach(group -> transaction.group(group.group()));
    return transaction.build();
  }

  private void checkReads() {
    require(mode != Mode.AFTER_PREVIOUS, "\"mode\" must be KEYS or JOURNAL, but is AFTER_PREVIOUS");
    require(
        readOrder != null || mode != Mode.JOURNAL,
        "\"mode\": \"JOURNAL\" needs \"readOrder\", the order ID that was read");
    require(
        readOrder != null || each(groups).stream().noneMatch(GroupJson::reads),
        "\"read\" and \"readRanges\" need \"readOrder\", the order ID that was read");
  }

  private Policy acceptance() {
    require(
        atLeast == null || policy == PolicyName.AT_LEAST,
        "\"atLeast\": %d needs \"policy\": \"AT_LEAST\"".formatted(atLeast));
    require(
        atLeast != null || policy != PolicyName.AT_LEAST,
        "\"policy\": \"AT_LEAST\" needs \"atLeast\", a number of groups");
    return switch (policy) {
      case null -> Policy.all();
      case ALL -> Policy.all();
      case INCREMENTAL -> Policy.incremental();
      case AT_LEAST -> Policy.atLeast(Objects.requireNonNull(atLeast));
    };
  }

  private static <T> List<T> each(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  /** Exactly one condition beside the key. */
  public record GuardJson(
      @JsonProperty(required = true) String key,
      @Nullable Boolean exists,
      @Nullable String valueEquals,
      @Nullable Long counterAtLeast,
      @Nullable Long counterAtMost) {
    Guard guard() {
      onlyOne("guard on " + Printable.of(key), exists, valueEquals, counterAtLeast, counterAtMost);
      Key on = Key.of(key);
      if (exists != null) {
        return exists ? Guard.exists(on) : Guard.absent(on);
      }
      if (valueEquals != null) {
        return Guard.valueEquals(on, Value.of(valueEquals));
      }
      if (counterAtLeast != null) {
        return Guard.counterAtLeast(on, counterAtLeast);
      }
      return Guard.counterAtMost(on, Objects.requireNonNull(counterAtMost));
    }
  }

  /**
   * Exactly one kind of operation beside the key; {@code blind}: the key does not count as read.
   *
   * @param delete true, or not there; so are {@code closePool} and {@code openPool}
   * @param allocate the demands of a put
   * @param ttl the time to live of a put, such as {@code 30s}
   * @param extend the time to live that a row keeps at least
   * @param labels those of the pool that {@code createPool} makes
   * @param replacing the prefix of the pools whose allocations {@code reallocate} replaces
   * @param deleteHolders the prefix of the rows to delete, if they hold the pool {@code key}
   */
  public record OperationJson(
      @JsonProperty(required = true) String key,
      @Nullable String put,
      @Nullable String ttl,
      @Nullable Boolean delete,
      @Nullable String deleteUntil,
      @Nullable Long add,
      @Nullable CounterJson createCounter,
      @Nullable BoundsJson setBounds,
      @Nullable List<DemandJson> allocate,
      @Nullable Map<String, Long> createPool,
      @Nullable Map<String, String> labels,
      @Nullable Map<String, String> labelPool,
      @Nullable List<String> unlabelPool,
      @Nullable Map<String, Long> resizePool,
      @Nullable Boolean closePool,
      @Nullable Boolean openPool,
      @Nullable String update,
      @Nullable String extend,
      @Nullable List<DemandJson> reallocate,
      @Nullable String replacing,
      @Nullable CapacityJson setCapacity,
      @Nullable String deleteHolders,
      boolean blind) {
    Stream<Operation> operations() {
      String on = Printable.of(key);
      require(
          put != null || (allocate == null && ttl == null),
          "\"%s\" on %s needs the row's value in \"put\""
              .formatted(ttl == null ? "allocate" : "ttl", on));
      require(
          replacing == null || (reallocate != null && !replacing.isEmpty()),
          "\"replacing\" on %s needs \"reallocate\", and a prefix that is not empty".formatted(on));
      require(
          labels == null || createPool != null,
          "\"labels\" on %s needs \"createPool\"; \"labelPool\" labels a pool that exists"
              .formatted(on));
      onlyOne(
          "operation on " + on,
          put,
          ifTrue(delete),
          deleteUntil,
          add,
          createCounter,
          setBounds,
          createPool,
          labelPool,
          unlabelPool,
          resizePool,
          ifTrue(closePool),
          ifTrue(openPool),
          update,
          extend,
          reallocate,
          setCapacity,
          deleteHolders);
      Operation plain = plain(Key.of(key));
      Operation operation = blind ? plain.asBlind() : plain;
      return labels == null || labels.isEmpty()
          ? Stream.of(operation)
          : Stream.of(operation, Operation.labelPool(plain.key(), labels));
    }

    private static @Nullable Boolean ifTrue(@Nullable Boolean given) {
      return Boolean.TRUE.equals(given) ? true : null;
    }

    private Operation plain(Key on) {
      if (put != null) {
        return allocate == null
            ? Operation.put(on, Value.of(put), tenure())
            : Operation.allocate(on, Value.of(put), tenure(), demands(allocate));
      }
      if (update != null) {
        return Operation.update(on, Value.of(update));
      }
      if (extend != null) {
        return Operation.extend(on, time("extend", extend));
      }
      if (reallocate != null) {
        return replacing == null
            ? Operation.reallocate(on, demands(reallocate))
            : Operation.reallocate(on, KeyRange.prefix(replacing), demands(reallocate));
      }
      if (deleteUntil != null) {
        return Operation.deleteRange(KeyRange.between(on, Key.of(deleteUntil)));
      }
      if (add != null) {
        return Operation.add(on, add);
      }
      if (createCounter != null) {
        return Operation.createCounter(
            on, new Counter(createCounter.value, createCounter.low, createCounter.high));
      }
      if (setBounds != null) {
        return Operation.setBounds(on, setBounds.low, setBounds.high);
      }
      return Boolean.TRUE.equals(delete) ? Operation.delete(on) : onPool(on);
    }

    private Tenure tenure() {
      return ttl == null ? Tenure.forever() : Tenure.limited(time("ttl", ttl));
    }

    private Duration time(String field, String text) {
      Optional<Duration> time = Durations.parse(text);
      require(
          time.isPresent(),
          "\"%s\" on %s must be a time with a unit, such as \"30s\", but is \"%s\""
              .formatted(field, Printable.of(key), Printable.of(text)));
      return time.orElseThrow();
    }

    private static Demand[] demands(List<DemandJson> demands) {
      return demands.stream().map(DemandJson::demand).toArray(Demand[]::new);
    }

    private Operation onPool(Key on) {
      if (createPool != null) {
        return Operation.createPool(on, Amounts.of(createPool));
      }
      if (labelPool != null) {
        return Operation.labelPool(on, labelPool);
      }
      if (unlabelPool != null) {
        return Operation.unlabelPool(on, unlabelPool.toArray(String[]::new));
      }
      if (resizePool != null) {
        return Operation.resizePool(on, Amounts.of(resizePool));
      }
      if (setCapacity != null) {
        return Operation.setCapacity(on, setCapacity.dimension, setCapacity.amount);
      }
      if (deleteHolders != null) {
        return Operation.deleteHolders(
            on, deleteHolders.isEmpty() ? KeyRange.all() : KeyRange.prefix(deleteHolders));
      }
      return Boolean.TRUE.equals(closePool) ? Operation.closePool(on) : Operation.openPool(on);
    }
  }

  /** See {@link Demand}. With {@code exclusive}, the candidates are names, without amounts. */
  public record DemandJson(
      @Nullable Map<String, Long> amounts,
      @JsonProperty(required = true) List<String> pools,
      @Nullable Integer distinct,
      boolean forced,
      boolean reserving,
      boolean exclusive) {
    Demand demand() {
      List<Key> keys = pools.stream().map(Key::of).toList();
      require(
          exclusive == (amounts == null),
          "the demand for %s needs either \"amounts\" or \"exclusive\": true".formatted(keys));
      Demand demand =
          amounts == null ? Demand.exclusive(keys) : Demand.of(Amounts.of(amounts), keys);
      demand = distinct == null ? demand : demand.distinct(distinct);
      demand = reserving ? demand.reserving() : demand;
      return forced ? demand.forced() : demand;
    }
  }

  /** The new capacity of one dimension. */
  public record CapacityJson(
      @JsonProperty(required = true) String dimension,
      @JsonProperty(required = true) long amount) {}

  /** New bounds of a counter, both inclusive. */
  public record BoundsJson(
      @JsonProperty(required = true) long low, @JsonProperty(required = true) long high) {}

  /** See {@link Counter}. */
  public record CounterJson(
      @JsonProperty(required = true) long value,
      @JsonProperty(required = true) long low,
      @JsonProperty(required = true) long high) {}

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  private static void onlyOne(String what, @Nullable Object... given) {
    long count = Arrays.stream(given).filter(Objects::nonNull).count();
    if (count != 1) {
      throw new IllegalArgumentException(
          "the %s needs exactly one field beside its key, but has %d".formatted(what, count));
    }
  }
}
