/**
 * The errors that clients get, independent of the transport. {@code Errors} has one factory per
 * error, and {@code RequestFailure} carries the result.
 */
@NullMarked
package dev.ordinal.server.error;

import org.jspecify.annotations.NullMarked;
