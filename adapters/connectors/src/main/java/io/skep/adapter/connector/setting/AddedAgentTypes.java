package io.skep.adapter.connector.setting;

import io.skep.domain.engine.ModelRules;
import io.skep.port.in.query.ClusterOrigin;
import java.util.Set;

/// The job types that release 0.5 added to the AI agent. In a cluster that comes from 0.4,
/// Camunda's connector runtime may serve them, and Skep could not continue its conversations.
public final class AddedAgentTypes {
  /// The configuration key with which a gateway takes these types in any cluster.
  public static final String KEY = "skep.connectors.aiAgent.allTypes";

  private static final Set<String> TYPES =
      Set.of(ConnectorSettings.AI_AGENT_SUB_PROCESS_2, ConnectorSettings.AI_AGENT_TASK_2);

  private AddedAgentTypes() {}

  /// Whether a gateway leaves a job type to other workers because of the cluster's origin. Waits
  /// for the cluster only if that depends on the origin.
  ///
  /// @throws java.util.concurrent.CompletionException if the origin cannot be read
  public static boolean isLeftOut(String type, ConnectorSettings settings, ClusterOrigin origin) {
    return TYPES.contains(type)
        && !settings.takesAllAgentTypes()
        && origin.read().toCompletableFuture().join().rules() == ModelRules.RELEASE_0_4;
  }
}
