package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificate names of the members, and the guests that an administrator admitted. They are
 * rows among the rules of access, so they are replicated like them, also by versions that do not
 * read them.
 *
 * @param members by node; no name is empty
 * @param guests by node
 */
public record Roster(Map<Integer, String> members, Map<Integer, Claim> guests) {
  public static final Roster EMPTY = new Roster(new TreeMap<>(), new TreeMap<>());

  /** The most guests that can be admitted at a time. */
  public static final int GUESTS_MAX = Configuration.MEMBERS_MAX;

  private static final String PREFIX = Reserved.RULE_PREFIX + "node/";

  /** The key range of the roster's rows. */
  public static final KeyRange ROWS = KeyRange.under(Key.of(PREFIX));

  private static final Pattern ROW =
      Pattern.compile(Pattern.quote(PREFIX) + "(member|guest)/(\\d{1,10})");
  private static final Pattern GUEST =
      Pattern.compile("(\\p{XDigit}{16})(\\p{XDigit}{16}) (.*)", Pattern.DOTALL);

  public Roster {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
    guests = Collections.unmodifiableMap(new TreeMap<>(guests));
  }

  /** From the keys and values in {@link #ROWS}. Rows of other forms are skipped. */
  public static Roster of(Map<String, String> rows) {
    Map<Integer, String> members = new TreeMap<>();
    Map<Integer, Claim> guests = new TreeMap<>();
    rows.forEach((key, value) -> {
      Matcher row = ROW.matcher(key);
      if (!row.matches()) {
        return;
      }
      int node = (int) Long.parseLong(row.group(2));
      Matcher guest = GUEST.matcher(value);
      if (row.group(1).equals("member")) {
        members.put(node, value);
      } else if (guest.matches()) {
        long high = HexFormat.fromHexDigitsToLong(guest.group(1));
        long low = HexFormat.fromHexDigitsToLong(guest.group(2));
        guests.put(node, new Claim(node, new Incarnation(high, low), guest.group(3)));
      }
    });
    return new Roster(members, guests);
  }

  private Map<String, String> rows() {
    Map<String, String> rows = new TreeMap<>();
    members.forEach((node, name) -> rows.put(PREFIX + "member/" + node, name));
    guests.forEach(
        (node, guest) -> rows.put(PREFIX + "guest/" + node, guest.disk() + " " + guest.name()));
    return rows;
  }

  /** The writes that turn this roster into {@code next}. */
  public List<Operation> changesTo(Roster next) {
    Map<String, String> before = rows();
    List<Operation> changes = new ArrayList<>();
    next.rows()
        .forEach((key, value) -> {
          if (!value.equals(before.remove(key))) {
            changes.add(new Operation.Put(Key.of(key), Value.of(value), true));
          }
        });
    before.keySet().forEach(key -> changes.add(new Operation.Delete(Key.of(key), true)));
    return changes;
  }

  /** With {@code guest} in place of any other under its number. */
  public Roster admitting(Claim guest) {
    Map<Integer, Claim> next = new TreeMap<>(guests);
    next.put(guest.node(), guest);
    return new Roster(members, next);
  }

  /** Without the guest under the number {@code node}. */
  public Roster dismissing(int node) {
    Map<Integer, Claim> next = new TreeMap<>(guests);
    next.remove(node);
    return new Roster(members, next);
  }

  /** The name that member {@code node} is bound to; empty if there is none yet. */
  public String nameOf(int node, Configuration now) {
    Claim guest = guests.get(node);
    return guest != null && now.names(node, guest.disk())
        ? guest.name()
        : members.getOrDefault(node, "");
  }

  /**
   * The roster for the configuration {@code now}. Guests that became members keep their names, and
   * former members lose theirs. A member without a name gets the one that it shows. The only member
   * of a store needs none.
   *
   * @param shown the names of the members that are connected
   * @param trusted names that replace the one that a member is bound to
   */
  public Roster following(Configuration now, Map<Integer, String> shown, Set<String> trusted) {
    Map<Integer, String> names = new TreeMap<>();
    for (int node : now.nodes()) {
      String bound = nameOf(node, now);
      String present = shown.getOrDefault(node, "");
      String name = bound.isEmpty() || trusted.contains(present) ? present : bound;
      if (!name.isEmpty() && now.members().size() > 1) {
        names.put(node, name);
      }
    }
    Map<Integer, Claim> still = new TreeMap<>(guests);
    still.values().removeIf(guest -> now.names(guest.node(), guest.disk()));
    return new Roster(names, still);
  }
}
