/**
 * The operations of the Amazon ECS API, 2014-11-13: each takes a request and gives an answer, or
 * throws the error that clients know.
 */
@NullMarked
package dev.ordinal.manager.api;

import org.jspecify.annotations.NullMarked;
