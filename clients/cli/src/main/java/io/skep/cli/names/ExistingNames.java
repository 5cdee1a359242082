package io.skep.cli.names;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Search;
import io.skep.api.model.DecisionDefinition;
import io.skep.api.model.DeployedFile;
import io.skep.api.model.Group;
import io.skep.api.model.Job;
import io.skep.api.model.MessageSubscription;
import io.skep.api.model.ModelDescription;
import io.skep.api.model.ModelElement;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.Role;
import io.skep.api.model.Tenant;
import io.skep.api.model.User;
import io.skep.cli.connection.ModelDescriptions;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Asks the server which names exist, as far as the caller may read them.
///
/// @param tenant `null` for all
/// @param process the only one whose elements count; `null` for all
record ExistingNames(Server server, @Nullable String tenant, @Nullable String process) {
  /// One page of a search.
  private static final int MAX_NAMES = 1_000;

  /// Each model is one request.
  private static final int MAX_MODELS = 200;

  /// The names that exist instead of a missing one.
  ///
  /// @param isCertain false if there were too many models to look at all
  record Others(Set<String> names, boolean isCertain) {}

  /// A search whose items have names in one field.
  private record Source(Search search, String field, Function<JsonNode, String> name) {}

  /// Returns `null` if the name exists, or if the server is too old to describe its models.
  ///
  /// @throws Problem if the server does not tell
  @Nullable Others insteadOf(NameKind kind, String name) {
    var names = new HashSet<String>();
    Source source = source(kind);
    if (source != null) {
      if (source.search.where(source.field, name).count(server) != 0) return null;
      source.search.filter().remove(source.field);
      source.search.stream(server, source.name).limit(MAX_NAMES).forEach(names::add);
    }
    boolean isInModels =
        switch (kind) {
          case ELEMENT, JOB_TYPE, MESSAGE, SIGNAL -> true;
          default -> false;
        };
    List<String> models = isInModels ? newestModels(kind) : List.of();
    for (String key : models) {
      names.addAll(namesIn(ModelDescriptions.of(server, key), kind));
      if (names.contains(name)) return null;
    }
    return new Others(names, models.size() < MAX_MODELS);
  }

  private @Nullable Source source(NameKind kind) {
    return switch (kind) {
      case PROCESS ->
          new Source(
              ofTenant("process-definitions").newestFirst("processDefinitionKey"),
              "processDefinitionId",
              item -> new ProcessDefinition(item).processDefinitionId());
      case DECISION ->
          new Source(
              ofTenant("decision-definitions").newestFirst("decisionDefinitionKey"),
              "decisionDefinitionId",
              item -> new DecisionDefinition(item).decisionDefinitionId());
      case RESOURCE ->
          new Source(
              ofTenant("deployed-files").newestFirst("resourceKey"),
              "resourceId",
              item -> new DeployedFile(item).resourceId());
      case JOB_TYPE -> new Source(ofTenant("jobs"), "type", item -> new Job(item).type());
      case MESSAGE ->
          new Source(
              ofTenant("message-subscriptions"),
              "messageName",
              item -> new MessageSubscription(item).messageName());
      case TENANT ->
          new Source(new Search("tenants"), "tenantId", item -> new Tenant(item).tenantId());
      case USER -> new Source(new Search("users"), "username", item -> new User(item).username());
      case GROUP -> new Source(new Search("groups"), "groupId", item -> new Group(item).groupId());
      case ROLE -> new Source(new Search("roles"), "roleId", item -> new Role(item).roleId());
      case ELEMENT, SIGNAL -> null;
    };
  }

  private Search ofTenant(String entity) {
    return new Search(entity).where("tenantId", tenant);
  }

  private List<String> newestModels(NameKind kind) {
    return ofTenant("process-definitions")
        .where("processDefinitionId", kind == NameKind.ELEMENT ? process : null)
        .newestFirst("processDefinitionKey")
        .stream(server, item -> new ProcessDefinition(item).processDefinitionKey())
        .limit(MAX_MODELS)
        .toList();
  }

  private static List<String> namesIn(ModelDescription model, NameKind kind) {
    return switch (kind) {
      case ELEMENT -> model.elements().stream().map(ModelElement::elementId).toList();
      case JOB_TYPE -> model.jobTypes();
      case MESSAGE -> model.messageNames();
      case SIGNAL -> model.signalNames();
      default -> List.of();
    };
  }
}
