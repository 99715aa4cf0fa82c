package dev.ordinal.server.replica;

/** A {@link Watermark} that a test raises. */
public record ManualWatermark(Watermark watermark) {
  public ManualWatermark() {
    this(new Watermark(0));
  }

  public void grow(long through) {
    watermark.grow(through);
  }
}
