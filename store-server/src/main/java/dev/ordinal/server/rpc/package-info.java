/**
 * The gRPC services for clients. {@code ClientServices} routes each method to the subpackage for
 * its job. The services translate between protobuf messages and {@code api.StoreApi}.
 *
 * <p>A request passes {@code limit}, then {@code auth}, then its service. Services run on event
 * loops and must not block: slow reads go to the read pool.
 */
@NullMarked
package dev.ordinal.server.rpc;

import org.jspecify.annotations.NullMarked;
