package io.skep.adapter.connector.agent;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The agent in a version with the rules of release 0.4.
class AgentRulesTest {
  private static final String GPT =
      "{'type':'openai','openai':{'authentication':{'apiKey':'k'},'model':{'model':'gpt-5.6'}}}";
  private static final String CLAUDE =
      "{'type':'anthropic','anthropic':{'authentication':{'apiKey':'k'},'model':{'model':'m'}}}";

  /// A complete response in each API.
  private static final String HI =
      """
      {'choices':[{'finish_reason':'stop','message':{'content':'Hi'}}],
       'status':'completed','output':[{'type':'message','content':[{'type':'output_text','text':'Hi'}]}],
       'stop_reason':'end_turn','content':[{'type':'text','text':'Hi'}]}""";

  @AutoClose private final MockServer server = new MockServer();

  @AutoClose
  private final WorkerRig rig = new WorkerRig(OptionalConnector.AI_AGENT, server.url(""));

  @BeforeEach
  void comeFromRelease04() {
    rig.rules = RELEASE_0_4;
    server.otherwise(_ -> MockServer.response(200, json(HI).toString()));
  }

  private void respond(String body) {
    server.answer(MockServer.response(200, json(body).toString()));
  }

  private static ObjectNode input(String provider, String data) {
    ObjectNode input = json("{'provider':%s,'data':{%s}}".formatted(provider, data));
    input.withObject("/data/userPrompt").put("prompt", "Hello");
    return input;
  }

  private JobCommand task(ObjectNode input) {
    return rig.run(
        rig.job(ConnectorSettings.AI_AGENT_TASK, input, json("{'resultVariable':'agent'}")));
  }

  /// The first step of a sub-process with the tool `find`.
  private JobCommand stepWithTool(ObjectNode input, String moreMappings) {
    ObjectNode variables =
        json("{'toolCallResults':[],'adHocSubProcessElements':[{'elementId':'find'}]}");
    ActivatedJob job =
        rig.job(
            ConnectorSettings.AI_AGENT_SUB_PROCESS,
            Tenants.DEFAULT,
            WorkerRig.mappings(input) + moreMappings,
            variables.setAll(input),
            json("{}"));
    return rig.run(
        new ActivatedJob(
            job.key(),
            job.type(),
            1,
            "p",
            1,
            job.processDefinitionKey(),
            "t",
            2,
            job.customHeaders(),
            job.worker(),
            3,
            0,
            job.variables(),
            job.tenantId(),
            JobKind.AD_HOC_SUB_PROCESS,
            List.of(),
            null));
  }

  private static JsonNode agent(JobCommand outcome) {
    return Trees.of(assertInstanceOf(CompleteJob.class, outcome, outcome::toString).variables())
        .path("agent");
  }

  private JsonNode lastRequest() {
    return Trees.parse(server.requests().getLast().body().getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          length         | {'content':'We refund if'} | We refund if
          content_filter | {'content':'We'}           | We
          unheard_of     | {'content':'Hi'}           | Hi
          stop           | {'refusal':'No'}           | No
          stop           | {'content':''}             | ""
          ""             | {'content':'Hi'}           | Hi
          """)
  void shouldLeaveAnIncompleteResponseToTheModel(String reason, String message, String text) {
    respond("{'choices':[{'finish_reason':'%s','message':%s}]}".formatted(reason, message));

    JsonNode agent = agent(task(input(GPT, "'response':{'includeAssistantMessage':true}")));

    assertEquals(text, agent.path("responseText").textValue());
    assertEquals(reason, agent.at("/responseMessage/metadata/finishReason").textValue());
  }

  @Test
  void shouldRefuseTheToolCallsOfAResponseThatWasCutOff() {
    respond(
        "{'stop_reason':'max_tokens','content':[{'type':'tool_use','id':'a','name':'find','input':{}}]}");

    JsonNode agent = agent(stepWithTool(input(CLAUDE, ""), ""));

    assertEquals("Hi", agent.path("responseText").asText());
    assertTrue(lastRequest().toString().contains("cut off at the token limit"));
  }

  @Test
  void shouldUseARetryInsteadOfAskingForValidJson() {
    var failure = (FailJob) task(input(GPT, "'response':{'format':{'type':'json'}}"));

    assertEquals(2, failure.retries());
    assertEquals(1, server.requests().size());
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldTakeANullSystemPromptAsNone(ModelRules rules) {
    rig.rules = rules;

    JobCommand outcome =
        stepWithTool(
            input(GPT, "'systemPrompt':{'prompt':null}"),
            WorkerRig.mapping(Agent.SYSTEM_PROMPT, "=instructions"));

    assertEquals(rules == RELEASE_0_4 ? CompleteJob.class : FailJob.class, outcome.getClass());
  }

  @ParameterizedTest
  @CsvSource({"RELEASE_0_4, /chat/completions, false", "RELEASE_0_5, /responses, true"})
  void shouldKeepTheApiAndNotCachePrompts(ModelRules rules, String path, boolean caches) {
    rig.rules = rules;

    agent(stepWithTool(input(GPT, ""), ""));
    agent(stepWithTool(input(CLAUDE, ""), ""));

    assertEquals("POST " + path, server.requests().getFirst().line());
    assertEquals(caches, lastRequest().has("cache_control"));
  }

  @ParameterizedTest
  @CsvSource({"RELEASE_0_4, 7", "RELEASE_0_5, 5"})
  void shouldFillTheContextWindow(ModelRules rules, int sent) {
    // given
    rig.rules = rules;
    ObjectNode input = input(CLAUDE, "'memory':{'contextWindowSize':8}");

    // when: the last call has nine messages, of which the window starts with a prompt
    for (int call = 0; call < 5; call++)
      input.withObjectProperty("data").set("context", agent(task(input)).path("context"));

    // then
    assertEquals(sent, lastRequest().path("messages").size());
  }
}
