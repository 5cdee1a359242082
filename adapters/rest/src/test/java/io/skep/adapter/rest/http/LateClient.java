package io.skep.adapter.rest.http;

import io.skep.http.Client;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import java.util.concurrent.CompletableFuture;

/// A client for handlers that answer from another thread.
public record LateClient(CompletableFuture<Response> response) implements Client {
  @Override
  public void answer(Response answer) {
    response.complete(answer);
  }

  @Override
  public void fail(RuntimeException failure) {
    response.completeExceptionally(failure);
  }

  @Override
  public ResponseStream stream(String contentType) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void onGone(Runnable action) {}

  @Override
  public void onStop(Runnable action) {}
}
