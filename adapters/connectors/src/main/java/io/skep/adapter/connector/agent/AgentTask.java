package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.process.job.JobKind;
import java.time.InstantSource;
import java.util.List;

/// The AI agent as a service task. It returns the model's tool calls, and the process runs them and
/// returns to the task with their results.
final class AgentTask implements Outbound {
  private final String type;
  private final ConnectorCore core;
  private final PodIdentities identities;
  private final InstantSource time;
  private final DeployedTools deployed;

  AgentTask(String type, ConnectorCore core, PodIdentities identities, InstantSource time) {
    this.type = type;
    this.core = core;
    this.identities = identities;
    this.time = time;
    deployed = new DeployedTools(core);
  }

  @Override
  public String type() {
    return type;
  }

  @Override
  public List<String> inputs() {
    return List.of("provider", "data");
  }

  @Override
  public List<String> optionalTexts() {
    return List.of(Agent.SYSTEM_PROMPT);
  }

  @Override
  public JsonNode run(Work work) {
    if (work.job().kind() == JobKind.AD_HOC_SUB_PROCESS) {
      throw new InputException(
          "Expected the job type '%s' on a task, but it is on an ad-hoc sub-process, which needs '%s'"
              .formatted(type(), ConnectorSettings.AI_AGENT_SUB_PROCESS_2));
    }
    var memory = new Memory(core, time, work);
    String containerId = work.input().context("data").context("tools").text("containerElementId");
    Toolbox tools = containerId.isEmpty() ? Toolbox.EMPTY : deployed.of(work.job(), containerId);
    var agent = new Agent(core, identities, time, work, tools);
    boolean isDeclared = work.input().has("data");
    Input state = (isDeclared ? Agent.unresolved(work) : work.input()).context("data");
    var results = new CollectedResults(state.context("tools"));
    Conversation conversation = memory.read(state.context("context"));

    if (!Toolbox.awaitedLists(conversation).isEmpty()) Toolbox.acceptLists(conversation, results);
    else if (conversation.openCalls().isEmpty()) {
      // After a final response, the process may still pass the results of the last tool calls.
      agent.prompt(conversation, results);
    } else {
      checkComplete(results.missing(conversation));
      results.closeCalls(conversation);
    }
    Agent.Step next = agent.next(conversation);
    ObjectNode result = next.result();
    result.putArray("toolCalls").addAll(next.toolCalls());
    result.set("context", memory.withTranscript(memory.write(conversation), conversation));
    agent.finish();
    return result;
  }

  private static void checkComplete(List<ToolCall> missing) {
    if (missing.isEmpty()) return;
    throw new InputException(
        ("Expected 'data.tools.toolCallResults' to have a result for each tool call, but it has"
                + " none with the id '%s' for the tool '%s'")
            .formatted(missing.getFirst().id(), missing.getFirst().name()));
  }
}
