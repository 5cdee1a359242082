package io.skep.adapter.connector.agent;

import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import java.time.InstantSource;
import java.util.List;

/// Creates the two forms of the AI agent connector.
public final class AiAgent {
  private AiAgent() {}

  /// The connectors for the ad-hoc sub-process and for the task, each under both of its job types.
  ///
  /// @param time by which documents expire and the dates of `Retry-After` are read
  public static List<Outbound> connectors(
      ConnectorCore core, PodIdentities identities, InstantSource time) {
    return List.of(
        new AgentSubProcess(ConnectorSettings.AI_AGENT_SUB_PROCESS, core, identities, time),
        new AgentSubProcess(ConnectorSettings.AI_AGENT_SUB_PROCESS_2, core, identities, time),
        new AgentTask(ConnectorSettings.AI_AGENT_TASK, core, identities, time),
        new AgentTask(ConnectorSettings.AI_AGENT_TASK_2, core, identities, time));
  }
}
