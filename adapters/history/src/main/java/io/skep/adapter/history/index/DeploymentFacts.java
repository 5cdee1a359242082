package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.DeploymentFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ResourceFields;
import io.skep.domain.view.field.Field;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Adds the [DeploymentFields] to the rows that [DefinitionItems] has created: the time, the
/// author, and the original bytes of other files than processes if the stored text differs from
/// them.
record DeploymentFacts(Batch batch) {
  /// @param text the field that has the file as text
  private record Kind(Entity entity, DeploymentFields fields, Field text) {}

  private static final Kind PROCESS =
      new Kind(
          Entity.PROCESS_DEFINITION,
          ProcessDefinitionFields.DEPLOYMENT,
          ProcessDefinitionFields.XML);

  void apply(DeploymentEvent event, long timeMs) {
    if (event instanceof DeploymentEvent.VersionDeployed(var resource))
      keepBytes(kindOf(resource), resource.key(), resource.resource().content());
    if (event instanceof DeploymentEvent.ResourcesDeployed deployment) {
      for (DeployedProcess each : deployment.processes())
        if (!each.duplicate()) sign(PROCESS, each.key(), timeMs, deployment.username());
      for (DeployedResource each : deployment.resources())
        if (!each.duplicate()) sign(kindOf(each), each.key(), timeMs, deployment.username());
    }
  }

  private void keepBytes(Kind kind, long key, byte[] content) {
    Row row = batch.change(kind.entity, key);
    String text = row.text(Table.of(kind.entity).column(kind.text));
    row.set(kind.fields.bytes(), bytesUnless(text, content));
  }

  /// The value of [DeploymentFields#bytes]: `null` if the text has the same bytes as the file.
  static @Nullable String bytesUnless(@Nullable String text, byte[] content) {
    boolean isSame = text != null && Arrays.equals(text.getBytes(UTF_8), content);
    return isSame ? null : Base64.getEncoder().encodeToString(content);
  }

  private void sign(Kind kind, long key, long timeMs, String username) {
    batch
        .change(kind.entity, key)
        .setTime(kind.fields.time(), timeMs)
        .set(kind.fields.author(), username.isEmpty() ? null : username);
  }

  private static Kind kindOf(DeployedResource resource) {
    return switch (resource.kind()) {
      case DECISION_REQUIREMENTS ->
          new Kind(
              Entity.DECISION_REQUIREMENTS,
              DecisionRequirementsFields.DEPLOYMENT,
              DecisionRequirementsFields.XML);
      case FORM -> new Kind(Entity.FORM, FormFields.DEPLOYMENT, FormFields.SCHEMA);
      case FILE -> new Kind(Entity.RESOURCE, ResourceFields.DEPLOYMENT, ResourceFields.CONTENT);
    };
  }
}
