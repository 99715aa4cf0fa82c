package dev.ordinal.server.commit;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.server.auth.IdentityQuotas;
import java.util.List;

/**
 * Commands that an API builds for one client request, such as a lease grant and the row that names
 * its owner. They enter one slot. The API has authorized them.
 *
 * @param commands each an encoded {@code Command} message
 * @param authorizedAt the last order ID before the API checked any right; the commands take no
 *     effect if an access rule changes after it
 * @param amounts the most that they add to the sessions and leases of their author
 */
public record CommandGroup(
    List<Payload> commands, long authorizedAt, IdentityQuotas.Amounts amounts) {}
