/** Names the files with which a client encrypts its connections, and proves its identity. */
@NullMarked
package dev.ordinal.client.tls;

import org.jspecify.annotations.NullMarked;
