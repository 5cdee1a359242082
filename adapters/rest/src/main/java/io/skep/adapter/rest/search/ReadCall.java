package io.skep.adapter.rest.search;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.SyntaxMessages;
import io.skep.domain.limit.Footprint;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.Limit;
import io.skep.domain.search.QueryRejectedException;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.HeapBudget;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Handles requests that are answered from the history.
public final class ReadCall {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static final int ORDINARY_BYTES = 1_024;

  private ReadCall() {}

  /// A handler that answers with what a stage gives.
  ///
  /// @param read may throw a [Problem], or give a stage that fails with one
  public static Handler of(Function<Request, CompletionStage<Response>> read) {
    return (request, client) ->
        client.answerLater(inRoom(request, read), failure -> reported(request, failure));
  }

  /// The same as [#problem], and reports a missing permission for the audit log.
  public static RuntimeException reported(Request request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof ReadForbiddenException forbidden)
      request.refused(requireNonNull(forbidden.getMessage()));
    if (cause instanceof QueryRejectedException rejected
        && rejected.reason() == Rejection.Reason.FORBIDDEN)
      request.refused(requireNonNull(rejected.getMessage()));
    return problem(failure);
  }

  /// Holds room for what a large body becomes, until there is an answer.
  private static CompletionStage<Response> inRoom(
      Request request, Function<Request, CompletionStage<Response>> read) {
    byte[] body = request.bytes();
    if (body.length < ORDINARY_BYTES) return read.apply(request);
    int values = JsonLimits.values(body);
    Limit.SEARCH_VALUES.check(values);
    long bytes = Footprint.ofSearch(body.length, values);
    HeapBudget room = request.room();
    if (room == null) return read.apply(request);
    String refusal = room.take(bytes);
    if (refusal != null) throw new Problem(503, "RESOURCE_EXHAUSTED", refusal);
    try {
      return read.apply(request).whenComplete((_, _) -> room.giveBack(bytes));
    } catch (RuntimeException e) {
      room.giveBack(bytes);
      throw e;
    }
  }

  /// Waits for the answer of a query, on a thread that may.
  ///
  /// @throws Problem if it fails
  public static <T> T await(CompletionStage<T> query) {
    try {
      return query.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw problem(e);
    }
  }

  /// The [Problem] for the failure of a query, or the failure itself if it is unexpected.
  public static RuntimeException problem(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof QueryRejectedException rejected) return problemOf(rejected);
    if (cause instanceof ReadForbiddenException forbidden)
      return new Problem(403, "FORBIDDEN", forbidden.getMessage());
    if (cause instanceof UnreachableException away)
      return new Problem(503, "UNAVAILABLE", away.getMessage());
    if (!(cause instanceof ReadingException refused))
      return cause instanceof RuntimeException told ? told : new IllegalStateException(cause);
    return switch (refused.reply()) {
      case Reply.Refused reply -> Problems.of(reply);
      case Reply.Answered(Rejection rejection)
          when rejection.reason() == Rejection.Reason.INVALID_STATE ->
          new Problem(501, "NOT_IMPLEMENTED", rejection.message()).withCode(rejection.code());
      case Reply.Answered(Rejection rejection)
          when rejection.reason() == Rejection.Reason.NOT_FOUND ->
          Problem.notFound(rejection.message());
      case Reply.Answered(Rejection rejection)
          when rejection.reason() == Rejection.Reason.FORBIDDEN ->
          new Problem(403, "FORBIDDEN", rejection.message());
      // A broker is too old for a field or an entity of the search.
      case Reply.Answered(Rejection rejection)
          when rejection.reason() == Rejection.Reason.INVALID_ARGUMENT ->
          new Problem(501, "NOT_IMPLEMENTED", refused.getMessage());
      default -> new Problem(500, "INTERNAL", refused.getMessage());
    };
  }

  /// The body, `null` if there is none.
  ///
  /// @throws Problem if it is no JSON
  /// @throws io.skep.domain.limit.LimitExceededException if it has too much
  public static @Nullable JsonNode body(Request request) {
    byte[] bytes = request.bytes();
    // A value takes two bytes at least.
    if (bytes.length > Limit.SEARCH_VALUES.max())
      Limit.SEARCH_VALUES.check(JsonLimits.values(bytes));
    try {
      JsonNode body = JSON.readTree(bytes);
      if (body.has("filter")) FilterLimits.check(body.get("filter"));
      Limit.LIST_ITEMS.check(
          body.path("moveInstructions").size()
              + (long) body.path("migrationPlan").path("mappingInstructions").size());
      return body.isMissingNode() ? null : body;
    } catch (JsonProcessingException e) {
      throw Problem.unreadable("Request body cannot be parsed: " + e.getOriginalMessage());
    } catch (IOException e) {
      throw Problem.unreadable("Request body cannot be parsed: " + e.getMessage());
    }
  }

  /// Whether the client wants long values as they are.
  public static boolean wantsWhole(Request request) {
    String truncate = request.query("truncateValues");
    return truncate != null && truncate.equalsIgnoreCase("false");
  }

  static Problem notFound(String what, Object key) {
    return problemOf(QueryRejectedException.notFound(what, key));
  }

  private static Problem problemOf(QueryRejectedException rejected) {
    return switch (rejected.reason()) {
      case NOT_FOUND -> Problem.notFound(rejected.getMessage());
      case INVALID_STATE -> new Problem(409, "INVALID_STATE", rejected.getMessage());
      case FORBIDDEN -> new Problem(403, "FORBIDDEN", rejected.getMessage());
      default -> Problem.invalid(SyntaxMessages.explain(String.valueOf(rejected.getMessage())));
    };
  }
}
