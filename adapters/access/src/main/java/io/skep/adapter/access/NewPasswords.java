package io.skep.adapter.access;

import io.skep.port.out.PasswordHasher;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Hashes passwords that are set, one after the other. Has a thread only while there are some.
@Singleton
final class NewPasswords implements PasswordHasher {
  private static final int MAX_WAITING = 100;

  // Not a virtual thread: while it computes, no other one runs on its carrier.
  private final Executor thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MAX_WAITING),
          Thread.ofPlatform().daemon().name("new-passwords").factory());

  @Inject
  NewPasswords() {}

  @Override
  public CompletionStage<String> hash(String password) {
    try {
      return CompletableFuture.supplyAsync(
          () -> PasswordHash.of(password.toCharArray()).text(), thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
