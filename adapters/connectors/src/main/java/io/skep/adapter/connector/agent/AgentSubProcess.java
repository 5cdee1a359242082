package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.job.AdHocStep;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.process.job.JobKind;
import java.time.InstantSource;
import java.util.List;

/// The AI agent as the job worker of an ad-hoc sub-process. One job is one step: its completion
/// stores the conversation, clears the collected results and activates the tools in one command. A
/// crash therefore repeats at most a model call.
final class AgentSubProcess implements Outbound {
  private static final String CONTEXT = "agentContext";
  private static final String ELEMENTS = "adHocSubProcessElements";
  private static final String RESULTS = "toolCallResults";
  private static final String WAIT = "WAIT_FOR_TOOL_CALL_RESULTS";
  private static final String INTERRUPT = "INTERRUPT_TOOL_CALLS";

  private final String type;
  private final ConnectorCore core;
  private final PodIdentities identities;
  private final InstantSource time;

  AgentSubProcess(String type, ConnectorCore core, PodIdentities identities, InstantSource time) {
    this.type = type;
    this.core = core;
    this.identities = identities;
    this.time = time;
  }

  @Override
  public String type() {
    return type;
  }

  @Override
  public List<String> inputs() {
    return List.of("provider", "data", CONTEXT, ELEMENTS, RESULTS, "toolCall");
  }

  @Override
  public List<String> optionalTexts() {
    return List.of(Agent.SYSTEM_PROMPT);
  }

  @Override
  public JsonNode run(Work work) {
    Input state = Agent.unresolved(work);
    checkElement(work, state);
    work.room().claim(work.job().variables().text().length);
    var agent = new Agent(core, identities, time, work, Toolbox.of(state, ELEMENTS));
    var memory = new Memory(core, time, work);
    Input data = work.input().context("data");
    boolean interrupts =
        data.context("events").choice("behavior", WAIT, WAIT, INTERRUPT).equals(INTERRUPT);
    boolean includesContext = data.context("response").flag("includeAgentContext");
    var results = new CollectedResults(state);

    Input context = state.context(CONTEXT);
    boolean isContinued = memory.isOwn(context) || results.hasToolResults();
    // Without an input mapping, the variable may be that of an agent around this one.
    boolean isVisible = isContinued || work.input().fields().has(CONTEXT);
    Conversation conversation = isVisible ? memory.read(context) : Conversation.start();
    AdHocStep step = work.step();
    List<String> awaitedLists = Toolbox.awaitedLists(conversation);
    if (isContinued && !awaitedLists.isEmpty()) {
      if (!results.hasAll(awaitedLists)) {
        step.keepActive();
        return Trees.object();
      }
      checkIntact(data);
      Toolbox.acceptLists(conversation, results);
    } else if (isContinued && !conversation.openCalls().isEmpty()) {
      if (!results.missing(conversation).isEmpty()) {
        if (!interrupts || !results.hasEvents()) {
          step.keepActive();
          return Trees.object();
        }
        step.cancelRemaining();
      }
      checkIntact(data);
      results.closeCalls(conversation);
    } else {
      results.closeCalls(conversation);
      agent.prompt(conversation, results);
    }
    results.addEvents(conversation);

    Agent.Step next = agent.next(conversation);
    ObjectNode result = next.result();
    ObjectNode written = memory.write(conversation);
    step.variables().<ObjectNode>set(CONTEXT, written).putArray(RESULTS);
    for (ObjectNode call : next.toolCalls()) {
      // These keep a tool's result local to its call, and the output collection of an agent inside
      // the tool from replacing this agent's.
      ObjectNode locals = Trees.object().putNull("toolCallResult").putNull(RESULTS);
      step.activate(call.at("/_meta/name").asText(), locals.set("toolCall", call));
    }
    if (next.toolCalls().isEmpty()) {
      if (includesContext) result.set("context", memory.withTranscript(written, conversation));
      step.variables().set("agent", result);
    }
    agent.finish();
    return result;
  }

  /// A tool that sets a variable `data` replaces the settings, and the agent would continue without
  /// its system prompt and its limits. The first step has required a user prompt.
  private static void checkIntact(Input data) {
    if (data.has("userPrompt")) return;
    throw new InputException(
        "Expected the agent's settings in the variable 'data', but they were overwritten: restore"
            + " the variable, and give the tool that sets it an output mapping");
  }

  private void checkElement(Work work, Input state) {
    if (work.job().kind() != JobKind.AD_HOC_SUB_PROCESS) {
      throw new InputException(
          "Expected the job type '%s' on an ad-hoc sub-process, but it is not: a task needs '%s'"
              .formatted(type(), ConnectorSettings.AI_AGENT_TASK_2));
    }
    if (!state.value(RESULTS).isArray()) {
      throw new InputException(
          "Expected the ad-hoc sub-process to have the output collection '%s', but it has none"
              .formatted(RESULTS));
    }
  }
}
