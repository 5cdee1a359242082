package io.skep.gateway.instance;

import static io.skep.domain.view.ProcessInstanceFields.BUSINESS_ID;
import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.domain.view.ProcessInstanceFields.TAGS;
import static io.skep.domain.view.ProcessInstanceFields.TENANT_ID;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.AlreadyRestarted;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.gateway.query.Instances;
import io.skep.gateway.query.MatchReasons;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.Restarts;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Preview;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.Scan;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/// Restarts ended process instances from their data in the history. The new instance has a tag that
/// names the ended one. The tag also identifies restarts for which the engine has no receipt,
/// because they are old or were made during a rolling upgrade.
final class RestartsUseCase implements Restarts {
  private static final long CONFIGURED_TIMEOUT = 0;

  private static final Permit CREATE =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.CREATE_PROCESS_INSTANCE);

  /// How many instances have their variables in memory at a time.
  private static final int AT_ONCE = 8;

  private final Queries queries;
  private final CommandGateway gateway;
  private final GatewayAudit audit;

  @Inject
  RestartsUseCase(Queries queries, CommandGateway gateway, GatewayAudit audit) {
    this.audit = audit;
    this.queries = queries;
    this.gateway = gateway;
  }

  @Override
  public CompletionStage<Result> restart(TenantScope scope, Caller caller, long key, Plan plan) {
    return queries
        .one(scope, Entity.PROCESS_INSTANCE, key)
        .thenCompose(ended -> new Run(scope, caller, plan).all(List.of(checked(ended))))
        .thenApply(List::getFirst);
  }

  private static Hit checked(Hit instance) {
    if (!Instances.ENDED_STATES.contains(STATE.of(instance))) {
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_STATE,
          "Expected process instance '%d' to have ended, but it is %s: cancel it first, or modify it"
              .formatted(instance.id(), STATE.of(instance)));
    }
    if (PARENT_PROCESS_INSTANCE_KEY.of(instance) == null) return instance;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_ARGUMENT,
        "Expected a root instance, but '%d' was called by another: restart instance '%d'"
            .formatted(instance.id(), ROOT_PROCESS_INSTANCE_KEY.of(instance)));
  }

  @Override
  public CompletionStage<List<Result>> restartAll(
      TenantScope scope, Caller caller, Condition filter, ExpectedCount expected, Plan plan) {
    return find(scope, filter)
        .thenCompose(
            found -> {
              expected.check(found.size());
              return new Run(scope, caller, plan)
                  .all(plan.isAgain() ? found : withoutRestartsOfOthers(found));
            });
  }

  @Override
  public CompletionStage<Preview> preview(TenantScope scope, Condition filter) {
    return find(scope, filter)
        .thenCompose(
            found -> MatchReasons.of(queries, scope, Entity.PROCESS_INSTANCE, filter, found))
        .thenApply(matches -> new Preview(matches.size(), matches));
  }

  private CompletionStage<List<Hit>> find(TenantScope scope, Condition filter) {
    Condition wanted = Condition.all(Instances.ROOT, STATE.in(Instances.ENDED_STATES), filter);
    var found = new ArrayList<Hit>();
    return Scan.of(queries, scope, Entity.PROCESS_INSTANCE, wanted)
        .forEachPage(
            hits -> {
              hits.forEach(each -> requirePermission(each, scope));
              found.addAll(hits);
              if (found.size() <= MAX_INSTANCES) return completedFuture(null);
              throw new QueryRejectedException(
                  Rejection.Reason.INVALID_ARGUMENT,
                  "Expected the filter to match at most %d ended instances, but it matches more: narrow it down, or use 'skep instance restart'"
                      .formatted(MAX_INSTANCES));
            })
        .thenApply(_ -> found);
  }

  /// Checked for all instances before any is restarted.
  private static void requirePermission(Hit ended, TenantScope scope) {
    if (!scope.grants().reach(CREATE).has(requireNonNull(PROCESS_DEFINITION_ID.of(ended))))
      throw new ReadForbiddenException(
          List.of(CREATE), "process instance with key '%d'".formatted(ended.id()));
  }

  /// A repeated filter also matches the restarted instances once they have ended, so omit those.
  private static List<Hit> withoutRestartsOfOthers(List<Hit> found) {
    Set<String> marks =
        found.stream().map(each -> TAG_PREFIX + each.id()).collect(Collectors.toSet());
    return found.stream().filter(each -> Collections.disjoint(marks, tagsOf(each))).toList();
  }

  private static List<String> tagsOf(Hit instance) {
    return requireNonNullElse(TAGS.of(instance), List.of());
  }

  /// The instance's tags without the tag that marks it as a restart.
  private static List<String> ownTags(Hit instance) {
    return tagsOf(instance).stream().filter(tag -> !tag.startsWith(TAG_PREFIX)).toList();
  }

  /// The restarts of one call.
  private final class Run {
    private final TenantScope scope;
    private final Caller caller;
    private final Plan plan;

    Run(TenantScope scope, Caller caller, Plan plan) {
      this.scope = scope;
      this.caller = caller;
      this.plan = plan;
    }

    CompletionStage<List<Result>> all(List<Hit> ended) {
      var results = new ArrayList<Result>();
      CompletionStage<Map<Long, Long>> earlier = earlierRestarts(ended);
      for (int from = 0; from < ended.size(); from += AT_ONCE) {
        List<Hit> some = ended.subList(from, Math.min(ended.size(), from + AT_ONCE));
        earlier =
            earlier.thenCompose(
                known -> {
                  var begun =
                      some.stream().map(each -> one(each, known).toCompletableFuture()).toList();
                  return CompletableFuture.allOf(begun.toArray(CompletableFuture[]::new))
                      .thenRun(() -> begun.forEach(result -> results.add(result.join())))
                      .thenApply(_ -> known);
                });
      }
      return earlier.thenApply(_ -> results);
    }

    /// Maps the key of each ended instance that was already restarted to the new instance's key.
    private CompletionStage<Map<Long, Long>> earlierRestarts(List<Hit> ended) {
      if (plan.isAgain() || ended.isEmpty()) return completedFuture(Map.of());
      var keysByTag = new HashMap<String, Long>();
      for (Hit each : ended) keysByTag.put(TAG_PREFIX + each.id(), each.id());
      Condition tagged =
          Condition.all(
              Instances.ROOT, Condition.compare(TAGS, Operator.IN, keysByTag.keySet().toArray()));
      return queries
          .all(scope, Entity.PROCESS_INSTANCE, tagged, false)
          .thenApply(
              restarts -> {
                var newKeys = new HashMap<Long, Long>();
                for (Hit restart : restarts)
                  for (String tag : tagsOf(restart))
                    if (keysByTag.containsKey(tag)) newKeys.put(keysByTag.get(tag), restart.id());
                return newKeys;
              });
    }

    /// Never fails, because other instances of the call may already have been restarted.
    private CompletionStage<Result> one(Hit ended, Map<Long, Long> earlier) {
      Long before = earlier.get(ended.id());
      if (before != null) return completedFuture(new Result.RestartedBefore(ended.id(), before));
      if (!plan.isAgain() && ownTags(ended).size() == InstanceDetails.MAX_TAGS) {
        var full =
            new Rejection(
                Rejection.Reason.INVALID_STATE,
                "Expected room for the tag that marks a restart, but instance '%d' has %d tags. Set 'again' to restart it without that tag"
                    .formatted(ended.id(), InstanceDetails.MAX_TAGS));
        return completedFuture(new Result.NotRestarted(ended.id(), new Reply.Answered(full)));
      }
      var history = new EndedInstance(queries, ended, scope);
      JsonObject given = scope.guard().filter(plan.variables());
      return history
          .variables(given)
          .thenCombine(
              history.start(),
              (variables, start) ->
                  command(ended, variables, start.withPayload(payload(start, given))))
          .thenCompose(this::send)
          .exceptionally(ReadingException::replyOf)
          .thenApply(reply -> result(ended.id(), reply))
          .thenCompose(this::audited);
    }

    /// The engine's entry belongs to the new instance. This one belongs to the ended instance.
    private CompletionStage<Result> audited(Result result) {
      if (caller.name() == null
          || !(result instanceof Result.Restarted(long endedKey, long newKey)))
        return completedFuture(result);
      var written = new CompletableFuture<Result>();
      Act entry = AuditAction.RESTART.on("", "new instance " + newKey).at(endedKey);
      audit.succeeded(caller, List.of(entry), () -> written.complete(result));
      return written;
    }

    /// The caller's values also correct the payload. Start instructions skip the start event.
    private JsonObject payload(OriginalStart start, JsonObject given) {
      return plan.elementIds().isEmpty() ? start.payload().withValuesOf(given) : JsonObject.empty();
    }

    private RestartProcessInstance command(Hit ended, JsonObject variables, OriginalStart start) {
      var tags = new ArrayList<>(ownTags(ended));
      if (tags.size() < InstanceDetails.MAX_TAGS) tags.add(TAG_PREFIX + ended.id());
      return new RestartProcessInstance(
          ended.id(),
          requireNonNull(TENANT_ID.of(ended)),
          requireNonNull(PROCESS_DEFINITION_ID.of(ended)),
          plan.version(),
          requireNonNull(PROCESS_DEFINITION_KEY.of(ended)),
          variables,
          plan.elementIds(),
          List.copyOf(tags),
          requireNonNullElse(BUSINESS_ID.of(ended), ""),
          start,
          plan.isAgain());
    }

    private CompletionStage<Reply> send(Command command) {
      return gateway.ask(caller.attribute(scope.restrict(command)), CONFIGURED_TIMEOUT);
    }

    private static Result result(long endedKey, Reply reply) {
      return switch (reply) {
        case Reply.Answered(InstanceCreated created) ->
            new Result.Restarted(endedKey, created.processInstanceKey());
        case Reply.Answered(AlreadyRestarted(long key)) ->
            new Result.RestartedBefore(endedKey, key);
        default -> new Result.NotRestarted(endedKey, reply);
      };
    }
  }
}
