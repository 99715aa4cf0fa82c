package dev.ordinal.chaos.workload;

import dev.ordinal.chaos.history.AppendJudge;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.RegisterJudge;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.workload.ClientPlan.Freshness;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Draws what clients do: writes, swaps and deletes of registers; appends to lists after a look at
 * some; rooms that one may enter only if nobody is there; counters near their bounds; transfers
 * between accounts; notes that end by themselves; capacity that is claimed for a while; tasks that
 * schedulers place, by counters and in resource pools; reads of all that, now and at order IDs of
 * the past. Safe for use by several threads.
 */
public final class Workload {
  /** All that clients ever use. */
  public static final Range KEYS = new Range("", "~~");

  /** Behind all others: nobody reads them but who wants a lock. */
  public static final String LOCKS = "~lock/";

  /** A table then has some blocks with nothing but locks. */
  private static final int LOCK_CHARS = 800;

  /** Each writes the whole list again. */
  private static final int APPENDS_MAX = 40;

  private static final int REGISTER_USES_MAX = 150;

  /** An operation that may take effect at any time costs a judge as much as this many others. */
  private static final int USES_IN_DOUBT = 30;

  private static final long NANOS_A_MILLI = 1_000_000;
  private static final int ROOMS = 2;
  private static final int COUNTERS = 2;
  private static final int ACCOUNTS = 3;
  private static final int NOTES = 4;
  private static final int LEASES_MAX = 4;
  private static final long COUNTER_MAX = 5;
  private static final SeenContent.Counter BALANCE = new SeenContent.Counter(5, 0, 8);

  private final KeyPool registers;
  private final KeyPool lists;
  private final BooleanSupplier usesPools;

  /** Some that were granted; they may have ended. */
  private final Deque<Long> leases = new ArrayDeque<>();

  public Workload(Chance chance, BooleanSupplier usesPools) {
    this.usesPools = usesPools;
    this.registers = new KeyPool(RegisterJudge.REGISTERS, chance.between(1, 6), REGISTER_USES_MAX);
    this.lists = new KeyPool(AppendJudge.LISTS, chance.between(1, 4), APPENDS_MAX);
  }

  public synchronized ClientPlan draw(Chance chance) {
    if (usesPools.getAsBoolean() && chance.oneIn(3)) {
      if (chance.oneIn(3)) {
        return Waiting.draw(chance, tenure(chance));
      }
      return chance.oneIn(2)
          ? Allocations.drawAdjustment(chance, tenure(chance))
          : Allocations.draw(chance, tenure(chance));
    }
    return switch (chance.between(1, 19)) {
      case 1, 2 -> write(chance);
      case 3 -> swap(chance);
      case 4 ->
          new ClientPlan(Freshness.CURRENT, List.of(Range.of(register(chance))), ClientPlan.LOOK);
      case 5, 6, 7 -> append(chance);
      case 8 -> new ClientPlan(Freshness.CURRENT, someLists(chance), ClientPlan.LOOK);
      case 9, 10 -> enterOrLeave(chance);
      case 11 -> count(chance);
      case 12 -> transfer(chance);
      case 13, 14 -> note(chance);
      case 15, 16, 17 -> Placements.draw(chance);
      case 18 -> claim(chance);
      default -> new ClientPlan(Freshness.PAST, anything(chance), ClientPlan.LOOK);
    };
  }

  /**
   * The same gang for the same numbers, with the ID {@code CLIENT.NUMBER}: for whoever has to know
   * what somebody else may have asked for.
   */
  public static SeenTransaction gang(int client, int number) {
    return Placements.gang(client, number);
  }

  /** Takes lock {@code number}, unless somebody has it; nobody gives one back. */
  public static ClientPlan lock(int number) {
    String key = "%s%04d".formatted(LOCKS, number);
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(),
        (id, _, _) ->
            new SeenTransaction(
                id,
                null,
                List.of(new SeenGuard.Absent(key)),
                List.of(new SeenChange.Put(key, lockText(id)))));
  }

  /** Says who holds the lock, and cannot be compressed. */
  private static String lockText(String id) {
    StringBuilder text = new StringBuilder(id).append(' ');
    new Random(id.hashCode()).ints(LOCK_CHARS, 'a', 'z' + 1).forEach(text::appendCodePoint);
    return text.toString();
  }

  /** What {@code plan} wants to commit after {@code read}; either may be null: nothing. */
  public synchronized @Nullable SeenTransaction transaction(
      ClientPlan plan, String id, SeenOperation.@Nullable Read read) {
    return read == null
        ? plan.intent().transaction(id, null, List.of())
        : plan.intent().transaction(id, read.reading(), read.rows());
  }

  /** What clients write may be attached to {@code lease} from now on. */
  public synchronized void offer(long lease) {
    leases.addLast(lease);
    if (leases.size() > LEASES_MAX) {
      leases.removeFirst();
    }
  }

  /** Nobody knows whether {@code transaction} has taken effect, or will. */
  public synchronized void doubt(SeenTransaction transaction) {
    for (SeenChange change : transaction.changes()) {
      switch (change) {
        case SeenChange.Put(String key, _) -> registers.use(key, USES_IN_DOUBT);
        case SeenChange.Delete(Range range) -> registers.use(range.from(), USES_IN_DOUBT);
        case SeenChange.Attach _,
            SeenChange.Create _,
            SeenChange.Add _,
            SeenChange.Claim _,
            SeenChange.OnPools _,
            SeenChange.Gang _ -> {}
      }
    }
  }

  /** One more append, in calm. */
  public synchronized ClientPlan lastWrite(Chance chance) {
    return append(chance);
  }

  /** What the judges of lists and registers can compare, as it is in the end. */
  public synchronized ClientPlan lastRead() {
    List<Range> all = new ArrayList<>(registers.recent());
    all.addAll(lists.recent());
    return new ClientPlan(Freshness.CURRENT, all, ClientPlan.LOOK);
  }

  private String register(Chance chance) {
    String key = registers.pick(chance);
    registers.use(key, 1);
    return key;
  }

  private static Freshness freshness(Chance chance) {
    return chance.oneIn(3) ? Freshness.CURRENT : Freshness.LOCAL;
  }

  private ClientPlan write(Chance chance) {
    String key = register(chance);
    boolean deletes = chance.oneIn(4);
    return ClientPlan.blind(id -> overwrite(key, deletes, id));
  }

  private ClientPlan swap(Chance chance) {
    String key = register(chance);
    boolean deletes = chance.oneIn(4);
    return new ClientPlan(
        freshness(chance),
        List.of(Range.of(key)),
        (id, reading, _) -> transaction(id, reading, overwrite(key, deletes, id)));
  }

  /** A deletion may be of what is not there: it commits, and changes nothing. */
  private static List<SeenChange> overwrite(String key, boolean deletes, String id) {
    return List.of(deletes ? new SeenChange.Delete(Range.of(key)) : new SeenChange.Put(key, id));
  }

  private List<Range> someLists(Chance chance) {
    return lists.inUse().stream().filter(_ -> chance.oneIn(2)).map(Range::of).toList();
  }

  /** Reads some lists, and appends to one or all of them. */
  private ClientPlan append(Chance chance) {
    String one = lists.pick(chance);
    boolean toAll = chance.oneIn(3);
    List<Range> read = new ArrayList<>(someLists(chance));
    if (!read.contains(Range.of(one))) {
      read.add(Range.of(one));
    }
    return new ClientPlan(
        freshness(chance),
        read,
        (id, reading, seen) -> {
          List<SeenChange> changes = new ArrayList<>();
          for (Range range : read) {
            if (toAll || range.from().equals(one)) {
              changes.add(new SeenChange.Put(range.from(), appended(range.from(), seen, id)));
            }
          }
          return transaction(id, reading, changes);
        });
  }

  private String appended(String list, List<SeenRow> seen, String element) {
    lists.use(list, 1);
    for (SeenRow row : seen) {
      if (row.key().equals(list) && row.content() instanceof SeenContent.Text(String text)) {
        return text + " " + element;
      }
    }
    return element;
  }

  /**
   * A client enters an empty room. If the room is occupied, it clears the room or removes one
   * occupant.
   */
  private static ClientPlan enterOrLeave(Chance chance) {
    Range room = Range.under("room/" + chance.between(1, ROOMS) + "/");
    boolean clears = chance.oneIn(2);
    return new ClientPlan(
        freshness(chance),
        List.of(room),
        (id, reading, seen) -> {
          if (!seen.isEmpty()) {
            Range gone = clears ? room : Range.of(seen.getFirst().key());
            return transaction(id, reading, List.of(new SeenChange.Delete(gone)));
          }
          String key = room.from() + id;
          return new SeenTransaction(
              id,
              reading,
              List.of(new SeenGuard.Absent(key)),
              List.of(new SeenChange.Put(key, id)));
        });
  }

  private static String counter(Chance chance) {
    return "count/" + chance.between(1, COUNTERS);
  }

  private static ClientPlan count(Chance chance) {
    String key = counter(chance);
    SeenChange change =
        chance.oneIn(4)
            ? new SeenChange.Create(key, new SeenContent.Counter(COUNTER_MAX, 0, COUNTER_MAX))
            : new SeenChange.Add(key, chance.between(-2L, 2L));
    return ClientPlan.blind(_ -> List.of(change));
  }

  /** Claims of a counter what others add to, or makes such a claim stay, as far as there is one. */
  private ClientPlan claim(Chance chance) {
    if (leases.isEmpty()) {
      return count(chance);
    }
    long lease = chance.pick(List.copyOf(leases));
    String key = counter(chance);
    long delta = chance.between(-2L, 2L);
    boolean confirms = chance.oneIn(3);
    return ClientPlan.blind(id -> {
      List<SeenChange> changes = new ArrayList<>();
      changes.add(new SeenChange.Attach("claim/" + id, id, new SeenTenure.Leased(lease)));
      changes.add(new SeenChange.Claim(key, delta, lease));
      if (confirms) {
        changes.add(new SeenChange.Add(key, -delta));
      }
      return changes;
    });
  }

  /** What all accounts hold together never changes. */
  private static ClientPlan transfer(Chance chance) {
    List<SeenChange> changes = new ArrayList<>();
    if (chance.oneIn(8)) {
      for (int number = 1; number <= ACCOUNTS; number++) {
        changes.add(new SeenChange.Create(account(number), BALANCE));
      }
    } else {
      int from = chance.between(1, ACCOUNTS);
      int to = from % ACCOUNTS + 1;
      long amount = chance.between(1L, 4L);
      changes.add(new SeenChange.Add(account(from), -amount));
      changes.add(new SeenChange.Add(account(to), amount));
    }
    return ClientPlan.blind(_ -> changes);
  }

  private static String account(int number) {
    return "account/" + number;
  }

  /** One or two keys that end together, unless somebody writes them before, perhaps for good. */
  private ClientPlan note(Chance chance) {
    int first = chance.between(1, NOTES);
    int last = Math.min(NOTES, first + chance.between(0, 1));
    @Nullable SeenTenure tenure = chance.oneIn(4) ? null : tenure(chance);
    return ClientPlan.blind(id -> {
      List<SeenChange> changes = new ArrayList<>();
      for (int number = first; number <= last; number++) {
        String key = "note/" + number;
        changes.add(
            tenure == null ? new SeenChange.Put(key, id) : new SeenChange.Attach(key, id, tenure));
      }
      return changes;
    });
  }

  private SeenTenure tenure(Chance chance) {
    return leases.isEmpty() || chance.oneIn(2)
        ? new SeenTenure.Limited(chance.pick(30, 1_000, 3_000) * NANOS_A_MILLI)
        : new SeenTenure.Leased(chance.pick(List.copyOf(leases)));
  }

  /** Without the lists and registers that were left: there are ever more of them. */
  private List<Range> anything(Chance chance) {
    Range someLists = lists.current();
    Range someRegisters = registers.current();
    return switch (chance.between(1, 4)) {
      case 1 -> List.of(someRegisters);
      case 2 -> List.of(someLists);
      case 3 -> List.of(Range.under("room/"));
      default ->
          List.of(
              new Range(KEYS.from(), AppendJudge.LISTS),
              new Range(someLists.from(), RegisterJudge.REGISTERS),
              new Range(someRegisters.from(), LOCKS));
    };
  }

  private static SeenTransaction transaction(
      String id, @Nullable Reading reading, List<SeenChange> changes) {
    return new SeenTransaction(id, reading, List.of(), changes);
  }
}
