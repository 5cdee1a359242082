package io.skep.gateway.privacy;

import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.TENANT_ID;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Refuses an erasure whose filter covers instances that the caller cannot read. A search omits
/// such instances, but an erasure would report success and leave the person's data in them.
final class ErasureReach {
  private static final Permit READ =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE);

  /// The fields that select where to search. The rest of a filter is not evaluated on unreadable
  /// instances, so that a refusal reveals nothing about their values.
  private static final List<Field> PLACES =
      List.of(PROCESS_DEFINITION_ID, PROCESS_DEFINITION_KEY, PROCESS_INSTANCE_KEY, TENANT_ID);

  private ErasureReach() {}

  /// Fails with a [ReadForbiddenException] if the caller's permissions would narrow the filter.
  static CompletionStage<Void> check(Queries queries, TenantScope scope, Condition filter) {
    Reach readable = scope.grants().reach(READ);
    if (readable.isAll()) return completedFuture(null);
    Condition unreadable =
        readable.isEmpty()
            ? Condition.ALWAYS
            : Condition.compare(PROCESS_DEFINITION_ID, Operator.NOT_IN, readable.ids().toArray());
    Condition omitted = Condition.all(unreadable, places(filter));
    return queries
        .search(
            PermissionBypass.toFindTarget(scope),
            new Search(Entity.PROCESS_INSTANCE, omitted, List.of(), Page.first(1), false))
        .thenAccept(
            found -> {
              if (found.hits().isEmpty()) return;
              throw new ReadForbiddenException(
                  List.of(READ),
                  "instances of all processes that the filter covers (name a process to cover fewer)");
            });
  }

  /// A condition that holds wherever the filter can.
  private static Condition places(Condition filter) {
    return switch (filter) {
      case Condition.All(var all) ->
          new Condition.All(all.stream().map(ErasureReach::places).toList());
      case Condition.Any(var any) ->
          new Condition.Any(any.stream().map(ErasureReach::places).toList());
      case Condition.Compare compare
          when PLACES.contains(compare.field())
              && (compare.operator() == Operator.EQUAL || compare.operator() == Operator.IN) ->
          compare;
      default -> Condition.ALWAYS;
    };
  }
}
