/** etcd's gRPC services, except Watch. */
@NullMarked
package dev.ordinal.server.etcd.service;

import org.jspecify.annotations.NullMarked;
