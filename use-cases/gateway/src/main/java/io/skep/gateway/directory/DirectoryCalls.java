package io.skep.gateway.directory;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.directory.Directory;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.gateway.access.DirectoryFetcher;
import io.skep.gateway.access.DirectoryFetcher.Result;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Reads and changes the identity data (the directory) at the leader of partition 1, for the use
/// cases of this package.
@Singleton
final class DirectoryCalls {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway commands;
  private final DirectoryFetcher fetcher;
  private final Scheduler scheduler;
  private final DirectoryCopy copy;

  /// The last result, if the node keeps no copy. It saves transfers, and is confirmed before use.
  private volatile Directory last = Directory.INITIAL;

  @Inject
  DirectoryCalls(
      CommandGateway commands, DirectoryFetcher fetcher, Scheduler scheduler, DirectoryCopy copy) {
    this.copy = copy;
    this.commands = commands;
    this.fetcher = fetcher;
    this.scheduler = scheduler;
  }

  /// Reads the current directory.
  ///
  /// @param read runs on a thread that may block
  <T> CompletionStage<T> read(Function<Directory, T> read) {
    var result = new CompletableFuture<Result>();
    Directory known = requireNonNullElse(copy.last(), last);
    fetcher.fetch(known, CONFIGURED_TIMEOUT, () -> {}, result::complete);
    return result.thenApplyAsync(fetched -> read.apply(directoryOf(fetched)), this::offThread);
  }

  /// Runs a task on a thread that serves no connections.
  void offThread(Runnable task) {
    scheduler.runBlocking("directory", task);
  }

  private Directory directoryOf(Result result) {
    return switch (result) {
      case Result.Fetched(Directory now) -> {
        last = copy.last() == null ? now : Directory.INITIAL;
        yield now;
      }
      case Result.TooLarge(String message) ->
          throw new DirectoryException(Reason.RESOURCE_EXHAUSTED, message);
      case Result.Failed(Reply reply) ->
          throw new IllegalStateException(
              "Expected identity data, but the response is a "
                  + answerOf(reply).getClass().getSimpleName());
    };
  }

  /// Sends a change, and completes when it is in effect for the callers of this gateway.
  ///
  /// @return the key of the command's target
  CompletionStage<Long> send(Asker asker, DirectoryCommand command) {
    return ask(asker.caller().attribute(command))
        .thenApply(DirectoryCalls::keyOf)
        .thenCompose(key -> copy.refresh().thenApply(_ -> key));
  }

  private static long keyOf(Reply reply) {
    return ((Answer.Done) answerOf(reply)).key();
  }

  private CompletableFuture<Reply> ask(PartitionRequest request) {
    return commands.ask(request, CONFIGURED_TIMEOUT);
  }

  private static PartitionResponse answerOf(Reply reply) {
    return switch (reply) {
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(Rejection rejection) -> throw failureOf(rejection, reply);
      case Reply.Answered(PartitionResponse answer) -> answer;
    };
  }

  private static RuntimeException failureOf(Rejection rejection, Reply reply) {
    String message = rejection.message();
    return switch (rejection.reason()) {
      case INVALID_ARGUMENT, EXCEEDED_BATCH_RECORD_SIZE ->
          new DirectoryException(Reason.INVALID_ARGUMENT, message);
      case NOT_FOUND -> new DirectoryException(Reason.NOT_FOUND, message);
      case ALREADY_EXISTS -> new DirectoryException(Reason.ALREADY_EXISTS, message);
      case INVALID_STATE -> new DirectoryException(Reason.INVALID_STATE, message);
      default -> new ReadingException(message, reply);
    };
  }
}
