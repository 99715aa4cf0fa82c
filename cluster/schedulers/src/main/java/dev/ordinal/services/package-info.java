/** The scheduler of services, a client of the store. */
@NullMarked
package dev.ordinal.services;

import org.jspecify.annotations.NullMarked;
