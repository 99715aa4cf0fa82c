/**
 * What all of etcd's services share: admission of calls, response headers, and errors with etcd's
 * codes and texts.
 */
@NullMarked
package dev.ordinal.server.etcd.call;

import org.jspecify.annotations.NullMarked;
