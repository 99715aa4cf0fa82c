/** etcd's JSON gateway over HTTP/1.1. It is a second transport for the same gRPC services. */
@NullMarked
package dev.ordinal.server.etcd.gateway;

import org.jspecify.annotations.NullMarked;
