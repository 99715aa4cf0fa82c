/** The methods {@code Read} and {@code ReadStream}: validation and pagination. */
@NullMarked
package dev.ordinal.server.rpc.read;

import org.jspecify.annotations.NullMarked;
