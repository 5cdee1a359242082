package io.skep.adapter.rest.http;

import io.skep.http.Client;
import io.skep.http.ResponseStream;

/// A client that changes responses and forwards everything else to another client.
public interface ForwardingClient extends Client {

  /// Returns the client to which calls are forwarded.
  Client client();

  @Override
  default void fail(RuntimeException failure) {
    client().fail(failure);
  }

  @Override
  default ResponseStream stream(String contentType) {
    return client().stream(contentType);
  }

  @Override
  default void onGone(Runnable action) {
    client().onGone(action);
  }

  @Override
  default void onStop(Runnable action) {
    client().onStop(action);
  }
}
