package dev.ordinal.manager.catalog;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.manager.model.EcsException;

/** Turns failures of the store into errors of the API. */
public final class StoreErrors {
  private StoreErrors() {}

  static EcsException failed(OrdinalException failure) {
    String why = String.valueOf(failure.getMessage());
    return failure.kind() == OrdinalException.Kind.REFUSED ? refused(why) : unavailable(why);
  }

  static EcsException refused(String why) {
    return new EcsException(EcsException.Kind.SERVER, "The store refused: %s", why);
  }

  public static EcsException unavailable(String why) {
    return new EcsException(EcsException.Kind.SERVER, "The store did not answer: %s", why);
  }
}
