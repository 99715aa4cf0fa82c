package dev.ordinal.journal.transaction;

/** Metadata that is stored with a transaction's record, for people and tools. */
public record Label(String name, String value) {}
