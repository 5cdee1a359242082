package io.skep.adapter.rest.http;

import io.skep.http.Client;
import io.skep.http.Response;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A browser with a session, whose answers no cache may keep. Shared caches know that by themselves
/// only of requests with the header `Authorization`.
record PrivateClient(Client client) implements ForwardingClient {
  private static Response marked(Response response) {
    return response.with("cache-control", "no-store");
  }

  @Override
  public void answer(Response response) {
    client.answer(marked(response));
  }

  @Override
  public void answer(Response first, long length, Supplier<byte @Nullable []> rest) {
    client.answer(marked(first), length, rest);
  }
}
