package io.skep.camunda7.repository;

import io.skep.api.model.ProcessDefinition;
import io.skep.camunda7.deployment.OriginalFile;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.query.Values;
import org.jspecify.annotations.Nullable;

/// A `ProcessDefinition`.
final class ProcessVersion extends Version {
  static final String TYPE = "engine.repository.ProcessDefinition";

  private final ProcessDefinition item;

  ProcessVersion(Definitions definitions, ProcessDefinition item) {
    super(
        definitions,
        item.processDefinitionKey(),
        item.processDefinitionId(),
        item.version(),
        item.tenantId());
    this.item = item;
  }

  @Override
  OriginalFile file(String call) {
    return definitions.processFile("ProcessDefinition." + call, key);
  }

  public @Nullable String getName() {
    return Values.orNull(item.name());
  }

  public @Nullable String getVersionTag() {
    return Values.orNull(item.versionTag());
  }

  public String getResourceName() {
    OriginalFile original = definitions.findProcessFile(key);
    return original == null ? item.resourceName() : original.name();
  }

  public @Nullable String getCategory() {
    return file("getCategory").root().attribute("targetNamespace");
  }

  public @Nullable String getDescription() {
    return file("getDescription").require(getKey()).documentation();
  }

  public boolean hasStartFormKey() {
    SourceElement start = file("hasStartFormKey").require(getKey()).initialEvent();
    return start != null && start.attribute("formKey") != null;
  }

  public boolean isStartableInTasklist() {
    SourceElement process = file("isStartableInTasklist").require(getKey());
    return !process.text("isStartableInTasklist").equalsIgnoreCase("false");
  }

  /// Skep suspends only instances.
  public boolean isSuspended() {
    return false;
  }
}
