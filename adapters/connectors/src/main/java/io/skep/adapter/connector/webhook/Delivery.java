package io.skep.adapter.connector.webhook;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Brings one request into the log, for each version that listens and takes it: only the engine
/// knows in which of them an instance waits for the key. Waits for the cluster.
final class Delivery {
  private final ConnectorCore core;
  private final WebhookRequest request;
  private final Formulas formulas;
  private final SenderCheck sender;
  private final Consumer<String> complaints;
  private final RequestDocuments documents;

  /// Why the newest version that has refused the request did.
  private @Nullable Problem refusal;

  /// The response of the newest version that has consumed the request without a match.
  private @Nullable Response consumed;

  /// Whether a command is in the log, or may be.
  private boolean mayBeTaken;

  /// The webhooks of a version that take a request's method; one at least.
  record Offer(InboundVersion version, List<Webhook> webhooks) {}

  private record Match(InboundVersion version, Webhook webhook) {}

  /// @param complaints receives warnings for operators
  Delivery(
      ConnectorCore core,
      WebhookRequest request,
      Formulas formulas,
      SenderCheck sender,
      Consumer<String> complaints) {
    this.core = core;
    this.request = request;
    this.formulas = formulas;
    this.sender = sender;
    this.complaints = complaints;
    documents = new RequestDocuments(core.documents(), request, formulas.tenantId());
  }

  /// Delivers the request, and returns the response once every command is committed.
  ///
  /// @param offers the default version first; one at least
  /// @param candidate see [Catalog#candidateFor]
  /// @throws Problem if the request is refused, or if it is unknown whether it was accepted
  /// @throws Unusable if the newest version cannot check it
  /// @throws io.skep.port.in.rate.RateLimitException if the tenant has reached its rate limit
  Response run(List<Offer> offers, @Nullable Listener candidate) {
    var matches = new ArrayList<Match>();
    var selection = new Selection(request, formulas, sender);
    for (int i = 0; i < offers.size(); i++) {
      Offer offer = offers.get(i);
      try {
        switch (selection.choose(offer.webhooks())) {
          case Selection.Verified(Response response) -> {
            if (matches.isEmpty()) return response;
          }
          case Selection.Consumed(Response response) -> {
            if (consumed == null && refusal == null) consumed = response;
          }
          case Selection.Chosen(Webhook webhook) ->
              matches.add(new Match(offer.version(), webhook));
        }
      } catch (Problem problem) {
        note(problem);
      } catch (Unusable e) {
        // An older version whose secret is gone must not stop the newest.
        if (i == 0) throw e;
        complaints.accept("Version %d: %s".formatted(offer.version().version(), e.getMessage()));
      }
    }
    if (matches.isEmpty()) {
      if (consumed != null) return consumed;
      throw requireNonNull(refusal);
    }
    // Only now: a sender without the webhook's credentials must not use the tenant's allowance.
    core.cluster().countRequest(formulas.tenantId());
    sender.credentials().forEach(request::hide);
    try {
      return trigger(matches, candidate);
    } finally {
      if (!mayBeTaken) documents.discard(complaints);
    }
  }

  private void note(Problem problem) {
    if (refusal == null) refusal = problem;
  }

  private Response trigger(List<Match> matches, @Nullable Listener candidate) {
    refusal = null;
    var triggers = new Triggers(core, formulas);
    var keys = new RequestKeys(request, formulas.tenantId());
    Response first = null;
    for (Match match : matches) {
      Webhook webhook = match.webhook();
      // A synchronous message is for one instance.
      if (first != null && webhook.isSynchronous()) continue;
      ObjectNode scope = request.scope(documents.of(webhook));
      NoneStart start =
          webhook.trigger() == Trigger.NONE_START
              ? new NoneStart(triggers, request, documents, complaints, match.version(), webhook)
              : null;
      Command command;
      try {
        command =
            start == null
                ? triggers.message(match.version(), webhook, scope)
                : start.command(candidate);
      } catch (Problem problem) {
        note(problem);
        continue;
      }
      Answer answer = send(command, keys.next(webhook));
      if (answer == null) continue;
      if (start != null) {
        webhook = start.started(answer, matches.size() == 1);
        scope = request.scope(documents.of(webhook));
      }
      if (first == null)
        first = respond(webhook, scope, Triggers.correlation(answer, formulas.tenantId()));
    }
    if (first == null) throw requireNonNull(refusal);
    return first;
  }

  /// The answer, which is a [Rejection] only for a duplicate message; `null` if no instance waits
  /// for a synchronous message.
  private @Nullable Answer send(Command command, @Nullable KeyedRequest key) {
    String tenantId = formulas.tenantId();
    Command traced = core.cluster().traced(command, request::joinedHeader);
    return switch (core.cluster().send(traced, key, tenantId, 0).join()) {
      case Reply.Answered(Rejection rejection) -> {
        if (command instanceof PublishMessage
            && rejection.reason() == Rejection.Reason.ALREADY_EXISTS) yield rejection;
        Command smaller =
            command instanceof CreateProcessInstance create
                ? NoneStart.after(rejection, create, complaints)
                : null;
        if (smaller != null) yield send(smaller, key);
        if (!(command instanceof CorrelateAtOnce)
            || rejection.reason() != Rejection.Reason.NOT_FOUND) throw Replies.of(rejection);
        note(Problem.of(422, "Expected an instance that waits for this request, but none does"));
        yield null;
      }
      case Reply.Answered answered -> {
        mayBeTaken = true;
        yield answered.answer();
      }
      case Reply.Refused refused -> {
        mayBeTaken |= !refused.reason().isCertainlyNotRun();
        throw Replies.ofRefusal(mayBeTaken);
      }
    };
  }

  /// The request is in the log, so a fault of the expression must not make its sender repeat it.
  private Response respond(Webhook webhook, ObjectNode scope, ObjectNode correlation) {
    ObjectNode wider = Trees.object().setAll(scope);
    wider.set("correlation", correlation);
    try {
      if (webhook.response().isSet()) {
        JsonNode value = formulas.evaluate(webhook.response(), wider);
        if (!value.isNull()) return Responses.of(value, webhook.response().property());
      } else if (webhook.responseBody().isSet()) {
        return Responses.ofBody(formulas.evaluate(webhook.responseBody(), wider));
      } else {
        return Responses.ofBody(correlation);
      }
    } catch (Problem | Unusable e) {
      complaints.accept("Element '%s': %s".formatted(webhook.elementId(), e.getMessage()));
    }
    // Not the correlation: the expression may be there to keep variables from the sender.
    return Responses.ofBody(Trees.MAPPER.nullNode());
  }
}
