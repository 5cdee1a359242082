package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.QueryResult.DefinitionRead;
import io.skep.port.out.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the tools of an AI agent task in its process definition. Thread-safe.
final class DeployedTools {
  private static final int MOST_KEPT = 1_000;

  private final ConnectorCore core;
  private final Map<Key, Toolbox> known = new ConcurrentHashMap<>();

  private record Key(long definitionKey, String containerId) {}

  DeployedTools(ConnectorCore core) {
    this.core = core;
  }

  /// The tools in an ad-hoc sub-process of a job's process. May wait.
  ///
  /// @throws InputException if the process has no such sub-process
  /// @throws ConnectorException if the definition cannot be read now
  Toolbox of(ActivatedJob job, String containerId) {
    var key = new Key(job.processDefinitionKey(), containerId);
    Toolbox tools = known.get(key);
    if (tools != null) return tools;
    tools = read(job, containerId);
    if (known.size() >= MOST_KEPT) known.clear();
    known.put(key, tools);
    return tools;
  }

  private Toolbox read(ActivatedJob job, String containerId) {
    var query = new ReadDefinition(Routing.ofKey(job.key()), job.processDefinitionKey());
    Reply reply = Cluster.await(core.cluster().sendUnnamed(query, 0));
    if (!(reply instanceof Reply.Answered(DefinitionRead read))) {
      throw new ConnectorException(
          "Expected to read the job's process definition, but: " + Cluster.reasonOf(reply));
    }
    if (core.feel().reader().read("tools.bpmn", read.file()) instanceof ProcessReader.Readable file)
      for (var process : file.processes()) {
        if (!process.bpmnProcessId().equals(job.bpmnProcessId())) continue;
        for (var element : process.elements()) {
          if (!(element instanceof AdHocSubProcess adHoc) || !adHoc.id().equals(containerId))
            continue;
          ObjectNode holder = Trees.object().set(containerId, Trees.parse(adHoc.activities()));
          return Toolbox.of(new Input("", holder), containerId);
        }
      }
    throw new InputException(
        ("Expected 'data.tools.containerElementId' to be the id of an ad-hoc sub-process, but the"
                + " process has none with the id '%s'")
            .formatted(containerId));
  }
}
