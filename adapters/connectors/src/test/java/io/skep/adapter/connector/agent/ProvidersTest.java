package io.skep.adapter.connector.agent;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What differs between the providers' APIs. Whole conversations in a broker are in
/// `testing/connectors/agent-providers.test.js`.
class ProvidersTest {
  private static final String PROMPT = "'userPrompt':{'prompt':'Hello'}";
  private static final String CHAT =
      "{'type':'openai','openai':{'authentication':{'apiKey':'k'},'model':{'model':'m'}}}";
  private static final String RESPONSES =
      """
      {'type':'openai','openai':{'backend':{'type':'openai-api','openai':{'apiKey':'k'}},
       'model':{'model':'m'}}}""";
  private static final String CLAUDE =
      """
      {'type':'anthropic','anthropic':{'model':{'model':'m'},
       'backend':{'type':'anthropic-api','anthropic':{'apiKey':'k'}}}}""";
  private static final String BEDROCK =
      """
      {'type':'bedrock','bedrock':{'region':'eu-west-1','endpoint':'URL','model':{'model':'m'},
       'authentication':{'type':'credentials','accessKey':'AKIDEXAMPLE','secretKey':'hush-0123'}}}""";

  @AutoClose private final MockServer server = new MockServer();

  @AutoClose
  private final WorkerRig rig = new WorkerRig(OptionalConnector.AI_AGENT, server.url(""));

  private void respond(String body) {
    server.answer(MockServer.response(200, json(body).toString()));
  }

  private JobCommand task(String provider, String data) {
    return task(provider, data, Trees.object());
  }

  private JobCommand task(String provider, String data, JsonNode context) {
    String fields = "{'provider':%s,'data':{%s}}".formatted(provider, data);
    ObjectNode input = json(fields.replace("URL", server.url("")));
    input.withObjectProperty("data").set("context", context);
    return rig.run(
        rig.job(ConnectorSettings.AI_AGENT_TASK_2, input, json("{'resultVariable':'agent'}")));
  }

  private static JsonNode agent(JobCommand outcome) {
    return Trees.of(assertInstanceOf(CompleteJob.class, outcome).variables()).path("agent");
  }

  private JsonNode lastRequest() {
    return Trees.parse(server.requests().getLast().body().getBytes(UTF_8));
  }

  private static void assertIncident(String text, JobCommand outcome) {
    FailJob failure = assertInstanceOf(FailJob.class, outcome);
    assertEquals(0, failure.retries(), failure.errorMessage());
    assertTrue(failure.errorMessage().contains(text), failure.errorMessage());
  }

  private void assertCode(String code, String provider, String body) {
    respond(body);
    int before = server.requests().size();
    FailJob failure = assertInstanceOf(FailJob.class, task(provider, PROMPT), body);
    assertEquals(code, Trees.of(failure.variables()).at("/error/code").asText(), body);
    assertEquals(before + 1, server.requests().size(), body);
  }

  @Test
  void shouldFailWithCodeUnlessResponseIsComplete() {
    String filtered = "MODEL_RESPONSE_CONTENT_FILTERED";
    Map<String, String> bodies =
        Map.of(
            CHAT,
            "{'choices':[{'finish_reason':'WHY','message':{'content':'We refund you if'}}]}",
            RESPONSES,
            "{'status':'incomplete','incomplete_details':{'reason':'WHY'},'output':[]}",
            CLAUDE,
            "{'stop_reason':'WHY','content':[{'type':'tool_use','id':'a','name':'f','input':{}}]}",
            BEDROCK,
            "{'stopReason':'WHY','output':{'message':{'content':[{'text':'We'}]}}}");
    Map<String, List<String>> reasons =
        Map.of(
            "MODEL_RESPONSE_TRUNCATED",
            List.of("length", "max_tokens", "max_output_tokens"),
            "MODEL_CONTEXT_WINDOW_EXCEEDED",
            List.of("model_context_window_exceeded"),
            filtered,
            List.of("content_filter", "refusal"),
            "MODEL_RESPONSE_GUARDRAIL_INTERVENED",
            List.of("guardrail_intervened"),
            "MODEL_RESPONSE_UNFINISHED",
            List.of("pause_turn", "not_invented_yet"));
    bodies.forEach(
        (provider, body) ->
            reasons.forEach(
                (code, all) ->
                    all.forEach(why -> assertCode(code, provider, body.replace("WHY", why)))));
    assertCode(filtered, CHAT, "{'choices':[{'finish_reason':'stop','message':{'refusal':'No'}}]}");
    assertCode(
        filtered,
        RESPONSES,
        "{'status':'completed','output':[{'type':'message','content':[{'type':'refusal'}]}]}");
    assertCode("MODEL_RESPONSE_UNFINISHED", CHAT, "{'choices':[{'message':{'content':null}}]}");
  }

  @Test
  void shouldFailIfResponseToPromptIsEmpty() {
    String code = "MODEL_RESPONSE_UNFINISHED";
    assertCode(code, CHAT, "{'choices':[{'finish_reason':'stop','message':{'content':' '}}]}");
    assertCode(code, RESPONSES, "{'status':'completed','output':[]}");
    assertCode(code, CLAUDE, "{'stop_reason':'end_turn','content':[]}");
    assertCode(code, BEDROCK, "{'stopReason':'end_turn','output':{'message':{'content':[]}}}");
  }

  @Test
  void shouldReturnBlocksInOrderOnlyAfterUnchangedHistory() {
    // given
    String reply =
        """
        {'stop_reason':'end_turn','content':[{'type':'thinking','thinking':'','signature':'1'},
          {'type':'text','text':'A'},{'type':'redacted_thinking','data':'2'},
          {'type':'text','text':'B'}]}""";
    for (int call = 0; call < 4; call++) respond(reply);
    JsonNode context = agent(task(CLAUDE, PROMPT)).path("context");
    JsonNode plain = json("{'role':'assistant','content':[{'type':'text','text':'AB'}]}");

    // when, then
    agent(task(CLAUDE, PROMPT, context));
    assertEquals(json(reply).path("content"), lastRequest().at("/messages/1/content"));
    agent(task(CLAUDE, PROMPT + ",'systemPrompt':{'prompt':'New'}", context));
    assertEquals(plain, lastRequest().at("/messages/1"));
    agent(task(CLAUDE.replace("'k'", "'other'"), PROMPT, context));
    assertEquals(plain, lastRequest().at("/messages/1"));
  }

  @Test
  void shouldContinueConversationOfEarlierReleaseWithoutItsUnboundThinking() {
    // given
    respond("{'stop_reason':'end_turn','content':[{'type':'text','text':'Fine'}]}");
    ObjectNode context =
        json(
            """
            {'format':'skep.agentContext','version':1,'conversationId':'c','messages':[
              {'role':'user','text':'Hi'},{'role':'assistant','text':'Yes?'}]}""");
    ((ObjectNode) context.at("/messages/1")).put("reasoning", "[{\"type\":\"thinking\"}]");

    // when
    JsonNode agent = agent(task(CLAUDE, PROMPT, context));

    // then
    assertEquals(List.of("Hi", "Yes?", "Hello"), lastRequest().findValuesAsText("text"));
    assertFalse(lastRequest().toString().contains("thinking"));
    assertEquals(
        json("{'role':'assistant','content':[{'type':'text','text':'Fine'}]}"),
        agent.at("/context/conversation/messages/3"));
  }

  @Test
  void shouldReportInvalidJsonToTheModel() {
    // given
    respond("{'stop_reason':'end_turn','content':[{'type':'text','text':'Here it is: [1]'}]}");
    respond("{'stop_reason':'end_turn','content':[{'type':'text','text':'[1]'}]}");

    // when
    JsonNode agent = agent(task(CLAUDE, PROMPT + ",'response':{'format':{'type':'json'}}"));

    // then
    assertEquals("[1]", agent.path("responseJson").toString());
    assertTrue(lastRequest().at("/messages/2/content/0/text").asText().contains("invalid JSON"));
  }

  @Test
  void shouldAddressEachBackend() {
    for (List<String> row :
        List.of(
            List.of("openai", "foundry", "/openai/v1/responses", "api-key"),
            List.of("openai", "custom", "/responses", "Authorization"),
            List.of("anthropic", "foundry", "/anthropic/v1/messages", "x-api-key"),
            List.of("anthropic", "aws-bedrock-mantle", "/v1/messages", "x-api-key"))) {
      respond(
          """
          {'status':'completed','output':[{'type':'message','content':[{'type':'output_text','text':'Hi'}]}],
           'stop_reason':'end_turn','content':[{'type':'text','text':'Hi'}]}""");
      String backend =
          "'%s','b':{'endpoint':'URL','region':'a','apiKey':'k'}".formatted(row.get(1));
      String provider =
          "{'type':'TYPE','TYPE':{'model':{'model':'m'},'backend':{'type':" + backend + "}}}";
      agent(task(provider.replace("TYPE", row.getFirst()), PROMPT));
      assertEquals("POST " + row.get(2), server.requests().getLast().line());
      assertTrue(server.requests().getLast().header(row.get(3)).endsWith("k"), row::toString);
    }
  }

  @Test
  void shouldRefuseUnknownInputsAndTheGatewaysOwnCredentials() {
    assertIncident(
        "'provider.anthropic.backend.anthropic.proxy' is set",
        task(CLAUDE.replace("'apiKey'", "'proxy':'a','apiKey'"), PROMPT));
    assertIncident(
        "'provider.openai.api.responses.serverTools' is set",
        task(
            RESPONSES.replace("'backend'", "'api':{'responses':{'serverTools':[1]}},'backend'"),
            PROMPT));
    assertIncident("an AWS region", task(BEDROCK.replace("eu-west-1", "a/b"), PROMPT));
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldHideAwsKeysInErrors() {
    // given
    server.answer(MockServer.response(403, "{\"message\":\"Not AKIDEXAMPLE with hush-0123\"}"));

    // when
    FailJob failure = assertInstanceOf(FailJob.class, task(BEDROCK, PROMPT));

    // then
    assertTrue(failure.errorMessage().contains("403: Not *** with ***"), failure.errorMessage());
    assertFalse(failure.variables().toString().contains("hush-0123"));
  }

  @Test
  void shouldTakeOnlyPossibleSecretsForReferences() {
    rig.secrets.put("db-key", "value");
    var words = new SecretWords(rig.secrets, Tenants.DEFAULT);
    for (String text :
        List.of("config/secrets.yaml", "secrets.token_hex(16)", "https://a.test/secrets.html"))
      assertFalse(words.areIn(text), text);
    for (String text :
        List.of("a secrets.db-key", "secrets.OTHER", "{{ secrets.x }}", "camunda.secrets.x"))
      assertTrue(words.areIn(text), text);
  }
}
