package io.skep.gateway.privacy;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.json.JsonReader;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.gateway.query.Scan;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/// The documents to which variables refer, told apart by whether their instances are being erased.
/// It reads the variables of all tenants, and tells nothing of them but what has to stay.
final class ErasedDocuments {
  /// As it stands in canonical JSON. Within a text its quotes would have backslashes.
  private static final String MEMBER = "\"documentId\":\"";

  private static final Pattern REFERENCE =
      Pattern.compile("[{,]\"documentId\":(\"(?:[^\"\\\\]++|\\\\.)*+\")");

  private final Queries queries;
  private final TenantScope everything;
  private final Set<Long> instances;
  private final Set<String> theirs = new TreeSet<>();
  private final Set<String> ofOthers = new TreeSet<>();

  private ErasedDocuments(Queries queries, TenantScope scope, Set<Long> instances) {
    this.queries = queries;
    this.everything = TenantScope.OFF.until(scope.cancellation());
    this.instances = instances;
  }

  /// Looks at each variable with a reference, and at its former values.
  ///
  /// @param instances keys of those that are erased
  static CompletionStage<ErasedDocuments> find(
      Queries queries, TenantScope scope, Set<Long> instances) {
    var found = new ErasedDocuments(queries, scope, instances);
    if (instances.isEmpty()) return completedFuture(found);
    return found
        .read(Entity.VARIABLE, VariableFields.VALUE)
        .thenCompose(_ -> found.read(Entity.VARIABLE_VALUE, VariableValueFields.VALUE))
        .thenCompose(_ -> found.read(Entity.CLUSTER_VARIABLE, ClusterVariableFields.VALUE))
        .thenApply(_ -> found);
  }

  private CompletionStage<Void> read(Entity entity, TypedField<String> value) {
    var referring = value.compare(Operator.LIKE, "*" + MEMBER + "*");
    Field instance = entity.processInstanceField();
    return new Scan(search -> queries.search(everything, search), entity, referring, true)
        .forEachPage(
            hits -> {
              for (Hit hit : hits) {
                boolean isErased = instance != null && instances.contains(hit.value(instance));
                addIds(requireNonNullElse(value.of(hit), ""), isErased ? theirs : ofOthers);
              }
              return completedFuture(null);
            });
  }

  private static void addIds(String json, Set<String> ids) {
    REFERENCE
        .matcher(json)
        .results()
        .forEach(
            id -> ids.add(new JsonReader(id.group(1).getBytes(StandardCharsets.UTF_8)).string()));
  }

  /// Ids of the documents to which the erased instances refer.
  Set<String> theirs() {
    return theirs;
  }

  /// Ids of those to which other instances or cluster variables refer.
  Set<String> ofOthers() {
    return ofOthers;
  }
}
