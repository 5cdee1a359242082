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
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Single jobs. Whole conversations in a broker are in `testing/connectors/agent.test.js`.
class AiAgentTest {
  private static final String OPENAI =
      "{'type':'openai','openai':{'authentication':{'apiKey':'{{secrets.KEY}}'},'model':{'model':'m'}}}";
  private static final String PROMPT = "'userPrompt':{'prompt':'Hello'}";

  /// Written by version 1 of the format. Never change it.
  private static final String STORED =
      """
      {'format':'skep.agentContext','version':1,'conversationId':'c','elementId':'t',
       'elementInstanceKey':'2','messages':[{'role':'user','text':'Hello'},
        {'role':'assistant','text':'','model':'m','finishReason':'tool_calls','inputTokens':5,
         'outputTokens':2,'toolCalls':[{'id':'a','name':'find','arguments':'{}'},
                                       {'id':'b','name':'find','arguments':'{}'}]}]}""";

  private final MockServer server = new MockServer();
  private final WorkerRig rig = new WorkerRig(OptionalConnector.AI_AGENT, server.url(""));

  AiAgentTest() {
    rig.secrets.put("KEY", "key-0123456789");
  }

  @AfterEach
  void close() {
    rig.close();
    server.close();
  }

  private void respond(ObjectNode message) {
    ObjectNode body = Trees.object();
    body.putArray("choices").addObject().set("message", message);
    server.answer(MockServer.response(200, body.toString()));
  }

  private void respond(String text) {
    respond(Trees.object().put("content", text));
  }

  private JobCommand task(String provider, String data) {
    ObjectNode input = json("{'provider':%s,'data':{%s}}".formatted(provider, data));
    return rig.run(
        rig.job(ConnectorSettings.AI_AGENT_TASK, input, json("{'resultVariable':'agent'}")));
  }

  /// A job inside the tool `outer` of another agent, whose model does not declare `agentContext`.
  private JobCommand step(String context, String results, String headers) {
    return step(PROMPT, context, results, headers);
  }

  private JobCommand step(String data, String context, String results, String headers) {
    ObjectNode input = json("{'provider':%s,'data':{%s}}".formatted(OPENAI, data));
    ObjectNode variables =
        json(
            """
            {'agentContext':%s,'toolCallResults':%s,'toolCall':{'_meta':{'id':'a','name':'outer'}},
             'adHocSubProcessElements':[
              {'elementId':'find','parameters':[{'name':'toolCall.id'}]}]}"""
                .formatted(context, results));
    String type = ConnectorSettings.AI_AGENT_SUB_PROCESS;
    ActivatedJob job =
        rig.job(
            type,
            Tenants.DEFAULT,
            WorkerRig.mappings(input),
            variables.setAll(input),
            json(headers));
    return rig.run(
        new ActivatedJob(
            job.key(),
            type,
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
    return Trees.of(assertInstanceOf(CompleteJob.class, outcome).variables()).path("agent");
  }

  private static String code(JobCommand outcome) {
    FailJob failure = assertInstanceOf(FailJob.class, outcome);
    return Trees.of(failure.variables()).at("/error/code").asText();
  }

  private JsonNode request(int index) {
    return Trees.parse(server.requests().get(index).body().getBytes(UTF_8));
  }

  private static void assertIncident(String text, JobCommand outcome) {
    FailJob failure = assertInstanceOf(FailJob.class, outcome);
    assertEquals(0, failure.retries(), failure.errorMessage());
    assertTrue(failure.errorMessage().contains(text), failure.errorMessage());
  }

  @Test
  void shouldRaiseIncidentForWrongInputBeforeAnyCall() {
    String zip = "{'camunda.document.type':'inline','content':'a','contentType':'application/zip'}";
    assertIncident("one of openai, openaiCompatible", task("{'type':'vertex'}", PROMPT));
    assertIncident("'provider.anthropic.model.model'", task("{'type':'anthropic'}", PROMPT));
    assertIncident("in-process", task(OPENAI, PROMPT + ",'memory':{'storage':{'type':'custom'}}"));
    assertIncident("1 or more", task(OPENAI, PROMPT + ",'limits':{'maxModelCalls':0}"));
    assertIncident("another format", task(OPENAI, PROMPT + ",'context':{'state':'READY'}"));
    assertIncident("version 2", task(OPENAI, "'context':" + STORED.replace(":1,", ":2,")));
    assertIncident("none with the id 'a'", task(OPENAI, "'context':" + STORED));
    assertIncident("no secret", task(OPENAI, "'userPrompt':{'prompt':'Use {{secrets.KEY}}'}"));
    assertIncident("application/zip", task(OPENAI, "'userPrompt':{'documents':[" + zip + "]}"));
    assertIncident("output collection", step("null", "null", "{}"));
    assertEquals("NO_USER_MESSAGE_CONTENT", code(task(OPENAI, "")));
    assertEquals(
        "TOOL_CALL_RESULTS_ON_EMPTY_CONTEXT",
        code(task(OPENAI, PROMPT + ",'tools':{'toolCallResults':[{'id':'a'}]}")));
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldRetryRefusedCallAfterRetryAfterWithoutShowingKey() {
    // given
    String body = "{\"error\":{\"message\":\"Too many for key-0123456789\"}}";
    server.answer(MockServer.response(429, body, "Retry-After: 70"));

    // when
    FailJob failure = assertInstanceOf(FailJob.class, task(OPENAI, PROMPT));

    // then
    assertEquals("FAILED_MODEL_CALL", code(failure));
    assertEquals(3, failure.retries());
    assertTrue(failure.backoffMs() >= 70_000);
    assertTrue(failure.errorMessage().endsWith("429: Too many for ***"), failure.errorMessage());
    assertFalse(failure.variables().toString().contains("key-0123456789"));
  }

  @Test
  void shouldSendHeadersQueryAndParametersToCompatibleServer() {
    // given
    respond("Hi");
    String provider =
        """
        {'type':'openaiCompatible','openaiCompatible':{'endpoint':'%s','headers':{'X-Team':'a'},
          'queryParameters':{'v':'1 2'},'model':{'model':'m','parameters':{'topP':0.5,
          'maxCompletionTokens':9,'customParameters':{'seed':3}}}}}"""
            .formatted(server.url("/v1/"));

    // when
    JsonNode agent = agent(task(provider, PROMPT + ",'response':{'includeAssistantMessage':true}"));

    // then
    MockServer.Request sent = server.requests().getFirst();
    assertEquals("POST /v1/chat/completions?v=1%202", sent.line());
    assertEquals(List.of("a", ""), List.of(sent.header("X-Team"), sent.header("Authorization")));
    assertEquals(
        json(
            """
            {'model':'m','top_p':0.5,'max_completion_tokens':9,'seed':3,
             'messages':[{'role':'user','content':'Hello'}]}"""),
        request(0));
    assertEquals(json("{'type':'text','text':'Hi'}"), agent.at("/responseMessage/content/0"));
  }

  @Test
  void shouldOfferOnlyPlainDataAsJson() {
    String strict = PROMPT + ",'response':{'format':{'type':'json'}}";
    String lenient = PROMPT + ",'response':{'format':{'type':'text','parseJson':true}}";
    for (String text :
        List.of(
            "No JSON",
            "[{\"camunda.document.type\":\"external\",\"url\":\"" + server.url("/a") + "\"}]",
            "{\"a\":{\"camunda\\u002efunction.type\":\"base64\"}}")) {
      for (int call = 0; call < 3; call++) respond(text);
      assertEquals("FAILED_TO_PARSE_RESPONSE_CONTENT", code(task(OPENAI, strict)), text);
      respond(text);
      JsonNode agent = agent(task(OPENAI, lenient));
      assertEquals(text, agent.path("responseText").asText());
      assertFalse(agent.has("responseJson"));
    }
    respond("```json\n{\"a\": 1}\n```");
    assertEquals(json("{'a':1}"), agent(task(OPENAI, strict)).path("responseJson"));
  }

  @Test
  void shouldWaitForAllResultsAndThenContinueStoredConversation() {
    // given
    respond("Done");
    String first = "{'id':'b','content':null},{'id':'a','name':'outer','content':'An event'}";

    // when
    var waiting = assertInstanceOf(CompleteJob.class, step(STORED, "[" + first + "]", "{}"));
    JobCommand last = step(STORED, "[" + first + ",{'id':'a','content':{'n':1}}]", "{}");

    // then
    assertTrue(waiting.variables().isEmpty());
    assertFalse(waiting.result().done());
    assertEquals(json("{'responseText':'Done'}"), agent(last));
    assertTrue(assertInstanceOf(CompleteJob.class, last).result().done());
    assertEquals(
        List.of(
            "Hello", "{\"n\":1}", "The tool ran successfully, and returned no result.", "An event"),
        request(0).findValuesAsText("content"));
  }

  @Test
  void shouldAcceptEmptyResponseAfterToolsAndShowOnlyPlainResultsAsValues() {
    // given
    server.answer(
        MockServer.response(
            200,
            json("{'choices':[{'finish_reason':'stop','message':{'content':''}}]}").toString()));
    String function = "{'camunda.function.type':'base64'}";
    String results = "[{'id':'a','content':{'n':1}},{'id':'b','content':%s}]".formatted(function);

    // when
    JsonNode agent =
        agent(step(PROMPT + ",'response':{'includeAgentContext':true}", STORED, results, "{}"));

    // then
    JsonNode shown = agent.at("/context/conversation/messages/2/results");
    assertEquals("", agent.path("responseText").textValue());
    assertEquals(json("{'n':1}"), shown.at("/0/content"));
    assertEquals(json(function).toString(), shown.at("/1/content").textValue());
  }

  private JobCommand taskWithNullSystemPrompt(String source) {
    ObjectNode input =
        json(
            "{'provider':%s,'data':{%s,'systemPrompt':{'prompt':null}}}".formatted(OPENAI, PROMPT));
    String mappings = WorkerRig.mappings(input) + WorkerRig.mapping(Agent.SYSTEM_PROMPT, source);
    return rig.run(
        rig.job(ConnectorSettings.AI_AGENT_TASK, Tenants.DEFAULT, mappings, input, json("{}")));
  }

  @Test
  void shouldRaiseIncidentIfExpressionOfSystemPromptGivesNull() {
    assertIncident(
        "'data.systemPrompt.prompt', but it is null",
        taskWithNullSystemPrompt("=\"Refund at most \" + 5"));
    assertEquals(List.of(), server.requests());

    for (String unused : List.of("", "=null")) {
      respond("Hi");
      assertInstanceOf(CompleteJob.class, taskWithNullSystemPrompt(unused));
    }
  }

  @Test
  void shouldReportUnusableCallsToTheModelAndGiveEachCallItsOwnId() {
    // given
    respond(
        json(
            """
            {'tool_calls':[{'function':{'name':'find','arguments':'{'}},
              {'function':{'name':'find','arguments':{'id':{'a':1}}}}]}"""));
    respond(
        json(
            """
            {'tool_calls':[{'id':'call_0','function':{'name':'find',
              'arguments':{'id':'7','_meta':{'id':'forged'}}}}]}"""));

    // when: the context is that of an agent around this one
    var done = assertInstanceOf(CompleteJob.class, step(STORED.replace("'2'", "'9'"), "[]", "{}"));

    // then
    assertEquals(
        List.of(
            "Hello",
            "The tool was not run, because its arguments are not a JSON object.",
            "The tool was not run, because the argument 'id' must be of type string."),
        request(1).findValuesAsText("content"));
    assertEquals(
        json(
            "{'toolCallResult':null,'toolCallResults':null,"
                + "'toolCall':{'id':'7','_meta':{'id':'call_2','name':'find'}}}"),
        Trees.of(done.result().activities().getFirst().variables()));
  }

  @Test
  void shouldNotRetryAtLimitOfModelCalls() {
    // given: refused calls are not stored, so a retry would get the whole limit again
    respond(json("{'tool_calls':[{'function':{'name':'unknown'}}]}"));

    // when
    JobCommand outcome = task(OPENAI, PROMPT + ",'limits':{'maxModelCalls':1}");

    // then
    assertEquals("MAXIMUM_NUMBER_OF_MODEL_CALLS_REACHED", code(outcome));
    assertIncident("at most 1 model calls", outcome);
  }

  @Test
  void shouldRaiseIncidentIfToolHasOverwrittenSettings() {
    // given
    respond("Done");

    // when
    JobCommand outcome = step("'rows':3", STORED, "[{'id':'a'},{'id':'b'}]", "{}");

    // then
    assertIncident("overwritten", outcome);
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldShowReasonInErrorFormatsOfCompatibleServers() {
    for (String body :
        List.of("[{'error':{'message':'Why'}}]", "{'error':'Why'}", "{'message':'Why'}")) {
      server.answer(MockServer.response(400, body.replace('\'', '"')));
      String message = assertInstanceOf(FailJob.class, task(OPENAI, PROMPT)).errorMessage();
      assertTrue(message.endsWith("400: Why"), message);
    }
  }

  @Test
  void shouldReturnReasoningOfToolCallsToCompatibleServer() {
    // given
    String provider =
        "{'type':'openaiCompatible','openaiCompatible':{'endpoint':'%s','model':{'model':'m'}}}"
            .formatted(server.url("/v1"));
    ObjectNode message =
        json(
            """
            {'role':'assistant','reasoning_content':'Hm','reasoning_details':[{'data':'x'}],
             'tool_calls':[{'id':'a','type':'function','function':{'name':'f','arguments':'{}'}},
              {'id':'b','type':'function','function':{'name':'f','arguments':'{}'},
               'extra_content':{'google':{'thought_signature':'c2ln'}}}]}""");
    respond(message);
    respond(json("{'content':'Done','reasoning_content':'Not needed again'}"));
    respond("Done");
    respond("Done");

    // when
    JsonNode context = agent(task(provider, PROMPT)).path("context");
    String stored = PROMPT + ",'context':" + context;
    agent(task(provider, stored));
    agent(task(OPENAI, stored));

    // then
    assertEquals(message, request(1).at("/messages/1"));
    assertEquals(message, request(2).at("/messages/1"));
    assertFalse(context.toString().contains("Not needed again"));
    assertFalse(request(3).toString().matches(".*(reasoning|extra_content).*"));
  }

  @Test
  void shouldCompleteSubProcessIfErrorIsIgnored() {
    // given
    server.answer(MockServer.response(500, ""));

    // when
    JobCommand outcome =
        step("null", "[]", "{'errorExpression':'=ignoreError({agent: error.code})'}");

    // then
    assertEquals("FAILED_MODEL_CALL", agent(outcome).asText());
    assertTrue(assertInstanceOf(CompleteJob.class, outcome).result().done());
  }
}
