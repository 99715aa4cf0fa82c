package dev.ordinal.journal.store;

import dev.ordinal.journal.keys.KeyIndex;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One lock's part of the {@link VersionIndex}: an extendible hash table (Fagin et al., 1979). A
 * full page is split in two, so the table grows without a pause. When no page is left, a full page
 * evicts its oldest entries instead.
 */
final class IndexShard {
  /** Memory is allocated for up to this many pages at a time. */
  private static final int SLAB_PAGES = 64;

  /** A rebuilt page is at most this full, so that it is not rebuilt again at once. */
  private static final int FILL_BYTES_MAX = IndexPage.ROOM_BYTES * 15 / 16;

  private static final int EVICTED_FILL_BYTES = IndexPage.ROOM_BYTES * 3 / 4;
  private static final int DEPTH_MAX = 24;

  private final IntFunction<ByteBuffer> memory;
  private final long pagesMax;
  private long pages;
  private long bytes;
  private long entries;

  /** Its position is where the next page begins. */
  private ByteBuffer slab = ByteBuffer.allocate(0);

  /** By the low bits of the hash. */
  private IndexPage[] directory;

  private boolean isLoaded;
  private boolean isLossy;

  /** {@code pagesMax} is at least 1. {@code memory} allocates this many bytes. */
  IndexShard(long pagesMax, IntFunction<ByteBuffer> memory) {
    this.memory = memory;
    this.pagesMax = pagesMax;
    this.directory = new IndexPage[] {newPage()};
  }

  private IndexPage newPage() {
    if (!slab.hasRemaining()) {
      long more = Math.min(Math.clamp(pages, 1, SLAB_PAGES), pagesMax - pages);
      slab = memory.apply((int) more * IndexPage.BYTES);
      bytes += slab.capacity();
    }
    IndexPage page = new IndexPage(slab, slab.position());
    slab.position(slab.position() + IndexPage.BYTES);
    pages++;
    return page;
  }

  private IndexPage page(int hash) {
    return directory[hash & (directory.length - 1)];
  }

  /** Whether a key that {@code page} lacks does not exist. */
  private boolean isComplete(IndexPage page) {
    return isLoaded && !page.isLossy;
  }

  /** See {@link VersionIndex#find}. */
  synchronized byte @Nullable [] find(int hash, byte[] key) {
    IndexPage page = page(hash);
    int slot = page.slotOf(hash, key);
    if (slot >= 0) {
      return page.row(slot);
    }
    return isComplete(page) ? StateBytes.NONE : null;
  }

  /** See {@link VersionIndex#put}. */
  synchronized void put(int hash, byte[] key, byte[] row) {
    IndexPage page = page(hash);
    int slot = page.slotOf(hash, key);
    boolean isNeeded = isNeeded(page, row);
    if (slot >= 0) {
      if (isNeeded && page.overwrite(slot, row)) {
        return;
      }
      page.remove(slot);
      entries--;
    }
    if (isNeeded) {
      add(hash, new IndexPage.Entry(key, row));
    }
  }

  /** A complete page needs no entry to know that a key does not exist. */
  private boolean isNeeded(IndexPage page, byte[] row) {
    return !isComplete(page) || StateBytes.order(row) != 0;
  }

  /** See {@link VersionIndex#offer}. */
  synchronized boolean offer(int hash, byte[] key, byte[] row) {
    IndexPage page = page(hash);
    if (page.isLossy) {
      return false; // It may have evicted a newer version of this key.
    }
    if (page.slotOf(hash, key) < 0) {
      add(hash, new IndexPage.Entry(key, row));
    }
    return true;
  }

  private void add(int hash, IndexPage.Entry entry) {
    while (!page(hash).add(hash, entry)) {
      rebuild(page(hash), hash, entry.bytes());
    }
    entries++;
  }

  /** Closes the holes of a page. If that frees too little, splits it or evicts entries. */
  private void rebuild(IndexPage page, int hash, int wantedBytes) {
    List<IndexPage.Entry> kept = page.drain();
    entries -= kept.size();
    kept.removeIf(entry -> !isNeeded(page, entry.row()));
    int filled = wantedBytes;
    for (IndexPage.Entry entry : kept) {
      filled += entry.bytes();
    }
    int first = 0;
    if (filled > FILL_BYTES_MAX && !split(page, hash)) {
      page.isLossy = true;
      isLossy = true;
      while (filled > EVICTED_FILL_BYTES) {
        filled -= kept.get(first++).bytes();
      }
    }
    for (IndexPage.Entry entry : kept.subList(first, kept.size())) {
      add(KeyIndex.hash(entry.key(), 0, entry.key().length), entry);
    }
  }

  /** Gives half of the hashes of an emptied page to a new one. Returns false if there is none. */
  private boolean split(IndexPage page, int hash) {
    if (pages == pagesMax || page.depth == DEPTH_MAX) {
      return false;
    }
    int bit = 1 << page.depth;
    if (bit == directory.length) {
      directory = Arrays.copyOf(directory, 2 * bit);
      System.arraycopy(directory, 0, directory, bit, bit);
    }
    IndexPage other = newPage();
    other.depth = ++page.depth;
    other.isLossy = page.isLossy;
    for (int i = (hash & (bit - 1)) | bit; i < directory.length; i += 2 * bit) {
      directory[i] = other;
    }
    return true;
  }

  synchronized void markLoaded() {
    isLoaded = true;
  }

  synchronized long entries() {
    return entries;
  }

  synchronized long bytes() {
    return bytes;
  }

  synchronized boolean isComplete() {
    return isLoaded && !isLossy;
  }
}
