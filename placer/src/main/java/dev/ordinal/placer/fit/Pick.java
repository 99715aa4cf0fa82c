package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Size;

/** What a task takes of one pool, or the name that it takes. */
public record Pick(Key key, Size size, boolean isName) {}
