/** Hands out subnets and addresses, and sends each cluster's directory to its agents. */
@NullMarked
package dev.ordinal.manager.directory;

import org.jspecify.annotations.NullMarked;
