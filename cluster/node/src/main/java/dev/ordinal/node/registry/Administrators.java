package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.TransactionView;
import dev.ordinal.node.folder.Role;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The identities of the servers' profiles {@code admin}. A certificate cannot be recalled, so a
 * replaced profile gets a new identity: the first one with a suffix.
 */
public record Administrators(OrdinalClient client) {
  private static final Rows<String> ROWS = new Rows<>("admin", String.class);
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The present identity of that server's administrator. */
  public static String of(ReadView view, String server) {
    return ROWS.get(view, server).orElse(MachineIdentity.ADMIN.of(server));
  }

  /** Whether it is a present or former identity of that server's administrator. */
  public static boolean isOf(String server, String identity) {
    return (identity + ".").startsWith(MachineIdentity.ADMIN.of(server) + ".");
  }

  /** Whether the profile of a removed server with this name has the same identity. */
  public static boolean isInherited(ReadView view, String server) {
    return ROWS.get(view, server).isEmpty()
        && Tombstone.named(view, server).stream()
            .anyMatch(each -> each.machine().role() == Role.SERVER);
  }

  /**
   * Ends all copies of the server's profile, and returns the new identity. The server writes the
   * new profile.
   */
  public String replace(String server) {
    String next =
        MachineIdentity.ADMIN.of(server) + "." + HexFormat.of().toHexDigits(RANDOM.nextInt());
    Grants grants = new Grants(client);
    grants.revoke(identity -> isOf(server, identity));
    grants.makeAdministrator(next);
    Rows.update(client, view -> ROWS.put(view, server, next));
    return next;
  }

  static void forget(TransactionView view, String server) {
    ROWS.delete(view, server);
  }
}
