package dev.ordinal.blox.api;

import java.util.List;

/** A list of items. */
record Listing<T>(List<T> items) {}
