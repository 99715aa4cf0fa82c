package dev.ordinal.journal.store;

/** Deletes the files of collected history. For the thread that flushes. */
final class FileDropper {
  private final StateDatabase database;

  /** The last order IDs whose files were dropped. */
  private long droppedVersionsThrough;

  private long droppedRecordsThrough;
  private boolean droppedFormat4;

  FileDropper(StateDatabase database) {
    this.database = database;
  }

  /**
   * Drops the files of the generations that {@code durable} no longer lists, and of the records
   * through {@code recordsThrough}. This must follow the flush: deleting a file is durable at once,
   * so a crash could otherwise restore a list whose files are gone.
   */
  void drop(Generations durable, long recordsThrough) {
    long through = durable.collectedThrough();
    byte[] first = JournalRows.key(0);
    if (recordsThrough > droppedRecordsThrough) {
      database.dropFiles(StateFamily.JOURNAL, first, JournalRows.end(recordsThrough));
      droppedRecordsThrough = recordsThrough;
    }
    if (through > droppedVersionsThrough) {
      database.dropFiles(StateFamily.SUPERSEDED, first, SupersededRow.end(through));
      droppedVersionsThrough = through;
    }
    if (durable.format4Through() == 0 && !droppedFormat4) {
      database.dropFiles(StateFamily.HISTORY, Format4Cleaner.FIRST, Format4Cleaner.END);
      droppedFormat4 = true;
    }
  }
}
