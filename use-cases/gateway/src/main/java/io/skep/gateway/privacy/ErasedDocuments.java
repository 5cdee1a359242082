package io.skep.gateway.privacy;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.gateway.query.DocumentReferences;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/// Finds the documents that variables refer to, and separates the references of erased instances
/// from all others. It reads the variables of all tenants, but reveals only which documents have to
/// stay.
final class ErasedDocuments {
  private final Queries queries;
  private final TenantScope everything;
  private final Set<Long> instances;
  private final Set<String> theirs = new TreeSet<>();
  private final Set<String> ofOthers = new TreeSet<>();

  /// @param instances the keys of the instances that are erased
  ErasedDocuments(Queries queries, TenantScope scope, Set<Long> instances) {
    this.queries = queries;
    this.everything = TenantScope.OFF.until(scope.cancellation());
    this.instances = instances;
  }

  /// Looks at each variable with a reference, at its former values, and at the drafts of user
  /// tasks.
  CompletionStage<ErasedDocuments> find() {
    return read(Entity.VARIABLE, VariableFields.VALUE)
        .thenCompose(_ -> read(Entity.VARIABLE_VALUE, VariableValueFields.VALUE))
        .thenCompose(_ -> read(Entity.TASK_ENTRY, TaskEntryFields.VARIABLES))
        .thenCompose(_ -> read(Entity.CLUSTER_VARIABLE, ClusterVariableFields.VALUE))
        .thenApply(_ -> this);
  }

  private CompletionStage<Void> read(Entity entity, TypedField<String> value) {
    var referring = value.compare(Operator.LIKE, DocumentReferences.PATTERN);
    Field instance = entity.processInstanceField();
    return new Scan(search -> queries.search(everything, search), entity, referring, true)
        .forEachPage(
            hits -> {
              for (Hit hit : hits) {
                boolean isErased = instance != null && instances.contains(hit.value(instance));
                (isErased ? theirs : ofOthers)
                    .addAll(DocumentReferences.idsIn(requireNonNullElse(value.of(hit), "")));
              }
              return completedFuture(null);
            });
  }

  /// Ids of the documents to which the erased instances refer.
  Set<String> theirs() {
    return theirs;
  }

  /// The IDs of the documents to which other instances or cluster variables refer.
  Set<String> ofOthers() {
    return ofOthers;
  }
}
