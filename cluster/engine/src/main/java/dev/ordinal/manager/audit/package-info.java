/**
 * Checks the rules for clusters at every order ID by replaying the journal. It shares no code with
 * the schedulers that it checks. PURE.
 */
@Internal
@NullMarked
package dev.ordinal.manager.audit;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
