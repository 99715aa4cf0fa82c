package dev.ordinal.client.internal.read;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.Row;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The rows of a paged read. It fetches a page when the previous one is used up. */
public final class RowPages implements Iterator<Row> {
  private final Function<ByteString, ReadReply> fetch;
  private Iterator<Row> page = Collections.emptyIterator();
  private ByteString continuation = ByteString.EMPTY;
  private boolean isLast;

  private RowPages(Function<ByteString, ReadReply> fetch) {
    this.fetch = fetch;
  }

  /** {@code fetch} gets the previous page's continuation, which is empty at first. */
  public static Stream<Row> stream(Function<ByteString, ReadReply> fetch) {
    int traits = Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL;
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(new RowPages(fetch), traits), false);
  }

  @Override
  public boolean hasNext() {
    while (!page.hasNext() && !isLast) {
      ReadReply reply = fetch.apply(continuation);
      page = reply.getRowsList().iterator();
      continuation = reply.getContinuation();
      isLast = continuation.isEmpty();
    }
    return page.hasNext();
  }

  @Override
  public Row next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return page.next();
  }
}
