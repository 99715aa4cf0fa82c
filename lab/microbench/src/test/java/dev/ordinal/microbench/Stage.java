package dev.ordinal.microbench;

/** What a replica spends its processor time on. The last four run on threads of their own. */
enum Stage {
  PACK("pack and compress (leader)"),
  HASH("hash the entry"),
  LOG("write and sync the log"),
  DECODE("decompress and decode"),
  APPLY("apply"),
  REPLY("encode for clients (leader)"),
  SAVE("save and checkpoint"),
  FLUSH("flush"),
  COMPACT("compact"),
  GC("collect garbage");

  private final String title;

  Stage(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
