/** Role-based access control: the rules, and the rights that they give. PURE. */
@NullMarked
package dev.ordinal.server.access;

import org.jspecify.annotations.NullMarked;
