package dev.ordinal.journal.merging;

/**
 * A table of one level of a column family.
 *
 * @param generation the table is dropped with this generation; the same for all tables of a family
 *     that has no generations
 * @param footprint of the table and its blob files
 */
public record StoredTable(String name, long generation, Footprint footprint) {}
