/** Passes encoded protobuf messages through the server with as few copies as is safe. */
@NullMarked
package dev.ordinal.server.wire;

import org.jspecify.annotations.NullMarked;
