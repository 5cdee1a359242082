package io.skep.adapter.rest.http;

import io.skep.adapter.rest.strict.StrictOperation;
import io.skep.http.Client;
import io.skep.http.Response;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A client that gets the strict view of an operation.
record StrictClient(Client client, StrictOperation view) implements ForwardingClient {
  @Override
  public void answer(Response response) {
    Response strict;
    try {
      strict = view.apply(response);
    } catch (RuntimeException e) {
      client.fail(e);
      return;
    }
    client.answer(strict);
  }

  /// Only documents are sent in pieces, and their content never changes.
  @Override
  public void answer(Response first, long length, Supplier<byte @Nullable []> rest) {
    client.answer(StrictOperation.marked(first), length, rest);
  }
}
