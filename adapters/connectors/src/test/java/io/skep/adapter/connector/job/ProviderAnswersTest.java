package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_SUB_PROCESS;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_SUB_PROCESS_2;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_TASK;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_TASK_2;
import static io.skep.adapter.connector.setting.ConnectorSettings.EMAIL;
import static io.skep.adapter.connector.setting.ConnectorSettings.GRAPHQL;
import static io.skep.adapter.connector.setting.ConnectorSettings.MCP_CLIENT;
import static io.skep.adapter.connector.setting.ConnectorSettings.MCP_CLIENT_0;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static io.skep.adapter.connector.setting.ConnectorSettings.SENDGRID;
import static io.skep.adapter.connector.setting.ConnectorSettings.SEND_MESSAGE;
import static io.skep.adapter.connector.setting.ConnectorSettings.SLACK;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.OutboundConnectors;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.port.out.Reply;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs one table of answers against every connector. A new connector, or a new provider of the
/// agent, needs a row in [#rows].
class ProviderAnswersTest {
  enum Says {
    SUCCESS,
    TEMPORARY,
    PERMANENT,
    UNKNOWN,
    CUT
  }

  /// A connector with an input.
  ///
  /// @param text the JSON pointer of a required text in the input
  /// @param http its provider's responses, in the order of [Says]; empty for other protocols
  record Row(
      String name,
      String type,
      boolean isRepeatable,
      String input,
      String text,
      List<MockServer.Response> http) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final String CHAT =
      "{'choices': [{'finish_reason': 'stop', 'message': {'role': 'assistant', 'content': 'Hi'}}]}";
  private static final String CLAUDE =
      "{'type': 'message', 'role': 'assistant', 'stop_reason': 'end_turn', 'content': [{'type': 'text', 'text': 'Hi'}]}";

  private static final String RESPONSES =
      "{'status': 'completed', 'output': [{'type': 'message', 'content': [{'type': 'output_text', 'text': 'Hi'}]}]}";
  private static final String CONVERSE =
      "{'stopReason': 'end_turn', 'output': {'message': {'content': [{'text': 'Hi'}]}}}";

  private static final String KEY = "'endpoint': 'URL', 'authentication': {'apiKey': 'hush'}";
  private static final String AWS =
      "'endpoint': 'URL', 'region': 'eu-west-1', 'authentication': {'accessKey': 'id', 'secretKey': 'hush'}";
  private static final String BACKEND = "'backend': {'type': 'custom', 'custom': {" + KEY + "}}";

  /// A provider of the agent, with the body of a success and the status of a temporary refusal.
  ///
  /// @param settings its inputs other than the model
  private record Model(String provider, String api, String settings, String success, int busy) {}

  private static final List<Model> MODELS =
      List.of(
          new Model("openai", "completions", KEY, CHAT, 429),
          new Model("openai", "responses", BACKEND, RESPONSES, 429),
          new Model("openaiCompatible", "completions", KEY, CHAT, 503),
          new Model("azureOpenAi", "completions", KEY, CHAT, 429),
          new Model("anthropic", "messages", KEY, CLAUDE, 529),
          new Model("bedrock", "converse", AWS, CONVERSE, 429));

  private static final List<String> AGENT_TASKS = List.of(AI_AGENT_TASK, AI_AGENT_TASK_2);
  private static final List<String> AGENT_SUB_PROCESSES =
      List.of(AI_AGENT_SUB_PROCESS, AI_AGENT_SUB_PROCESS_2);
  private static final List<String> MCP_CLIENTS = List.of(MCP_CLIENT, MCP_CLIENT_0);

  /// The row whose answers are those to the `GET` of a document for a `POST`.
  private static final String DOCUMENT = "external document";

  private static final List<String> SMTP =
      List.of("250 queued", "451 later", "554 never", "hello", ScriptedSmtp.CUT);
  private static final List<Reply> CLUSTER =
      List.of(
          new Reply.Answered(new Answer.Done(7)),
          new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "busy", -1),
          new Reply.Answered(new Rejection(Rejection.Reason.FORBIDDEN, "no")),
          new Reply.Refused(Reply.Reason.INTERNAL, "fault", -1),
          new Reply.Refused(Reply.Reason.INTERRUPTED, "cut", -1));

  private final AtomicInteger requests = new AtomicInteger();
  private final ScriptedMcp mcp = new ScriptedMcp();
  private volatile List<Says> script = List.of();

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final ScriptedSmtp smtp = new ScriptedSmtp(() -> SMTP.get(next()));

  @AutoClose
  private final WorkerRig rig =
      new WorkerRig(
          false, List.of(), "127.0.0.1", EnumSet.allOf(OptionalConnector.class), server.url(""));

  private static MockServer.Response body(int status, String body) {
    return response(status, body.replace('\'', '"'));
  }

  private static List<MockServer.Response> http(
      MockServer.Response success, int busy, MockServer.Response unknown) {
    MockServer.Response refusal =
        out ->
            out.write(
                "HTTP/1.1 %d Busy\r\nContent-Length: 0\r\n\r\n".formatted(busy).getBytes(US_ASCII));
    return List.of(success, refusal, response(401, ""), unknown, OutputStream::close);
  }

  static List<Row> rows() {
    var rest = http(response(200, ""), 429, response(500, ""));
    var graphQl = http(body(200, "{'data': {}}"), 503, response(500, ""));
    String request = "{'url': 'URL', 'method': %s}";
    String operation = "{'graphql': {'url': 'URL', 'query': '%s { pay }'}}";
    String message = "{'messageName': 'paid', 'correlationType': {'type': '%s'}}";
    String keyed = request.formatted("'POST', 'headers': {'idempotency-key': 'k'}");
    var rows = new ArrayList<Row>();
    rows.add(new Row("POST", REST, false, request.formatted("'POST'"), "/url", rest));
    rows.add(new Row("PUT", REST, true, request.formatted("'PUT'"), "/url", rest));
    rows.add(new Row("POST with a key", REST, true, keyed, "/url", rest));
    String upload =
        request.formatted("'POST', 'body': {'camunda.document.type': 'external', 'url': 'URL'}");
    rows.add(new Row(DOCUMENT, REST, true, upload, "/body/url", rest));
    rows.add(
        new Row("query", GRAPHQL, true, operation.formatted("query"), "/graphql/query", graphQl));
    rows.add(
        new Row(
            "mutation",
            GRAPHQL,
            false,
            operation.formatted("mutation"),
            "/graphql/query",
            graphQl));
    rows.add(
        new Row(
            "publish",
            SEND_MESSAGE,
            true,
            message.formatted("publish"),
            "/messageName",
            List.of()));
    rows.add(
        new Row(
            "correlate",
            SEND_MESSAGE,
            false,
            message.formatted("correlate"),
            "/messageName",
            List.of()));
    rows.add(
        new Row(
            "SMTP",
            EMAIL,
            false,
            """
        {'data': {'smtpConfig': {'smtpHost': '127.0.0.1', 'smtpPort': SMTP_PORT, 'smtpCryptographicProtocol': 'NONE'},
          'smtpAction': {'from': 'a@example.com', 'to': 'b@example.com', 'subject': 'Hi', 'body': 'Hi'}}}""",
            "/data/smtpAction/body",
            List.of()));
    rows.add(
        new Row(
            "SendGrid",
            SENDGRID,
            false,
            """
        {'apiKey': 'hush', 'from': {'email': 'a@example.com'}, 'to': {'email': 'b@example.com'},
         'content': {'subject': 'Hi', 'value': 'Hi'}}""",
            "/content/value",
            http(response(202, ""), 429, response(200, "<html>"))));
    rows.add(
        new Row(
            "Slack",
            SLACK,
            false,
            "{'token': 'hush', 'method': 'chat.postMessage', 'data': {'channel': 'C1', 'text': 'Hi'}}",
            "/data/text",
            List.of(
                body(200, "{'ok': true}"),
                body(200, "{'ok': false, 'error': 'ratelimited'}"),
                body(200, "{'ok': false, 'error': 'invalid_auth'}"),
                body(200, "{'ok': false, 'error': 'fatal_error'}"),
                OutputStream::close)));
    for (Model model : MODELS) {
      var responses = http(body(200, model.success()), model.busy(), body(200, "{}"));
      for (String type :
          Stream.concat(AGENT_TASKS.stream(), AGENT_SUB_PROCESSES.stream()).toList()) {
        String name = String.join(" ", type, model.provider(), model.api());
        rows.add(
            new Row(
                name,
                type,
                true,
                agentInput(model.provider(), model.settings()),
                "/data/userPrompt/prompt",
                responses));
      }
    }
    for (String type : MCP_CLIENTS) {
      rows.add(mcpRow(type, "http", "initialize"));
      rows.add(mcpRow(type, "http", "tools/call"));
      rows.add(mcpRow(type, "sse", "GET"));
      rows.add(mcpRow(type, "sse", "tools/call"));
    }
    return rows;
  }

  /// A row whose name ends with the step of the session that gets the answers.
  private static Row mcpRow(String type, String transport, String step) {
    @SuppressWarnings("InlineFormatString") // The name says what the long text is.
    String input =
        """
        {'data': {'transport': {'type': '%s', '%s': {'url': 'URL/mcp'}},
          'connectorMode': {'type': 'standalone', 'operation': {'type': 'tools/call', 'toolName': 'pay'}}}}""";
    return new Row(
        String.join(" ", type, transport, step),
        type,
        !step.equals("tools/call"),
        input.formatted(transport, transport),
        "/data/connectorMode/operation/toolName",
        http(ScriptedMcp.SUCCESS, 503, response(500, "")));
  }

  private static String agentInput(String provider, String settings) {
    return """
        {'provider': {'type': '%s', '%s': {%s, 'model': {'%s': 'm'}}},
         'data': {'userPrompt': {'prompt': 'Hi'}}}"""
        .formatted(
            provider,
            provider,
            settings,
            provider.equals("azureOpenAi") ? "deploymentName" : "model");
  }

  /// The next answer; the last of the script repeats.
  private int next() {
    Says says = script.get(Math.min(requests.getAndIncrement(), script.size() - 1));
    return List.of(Says.values()).indexOf(says);
  }

  private MockServer.Response respond(Row row, MockServer.Request request) {
    if (MCP_CLIENTS.contains(row.type()))
      return mcp.respond(request, row.name().replaceAll(".* ", ""), () -> row.http().get(next()));
    boolean isUpload = row.name().equals(DOCUMENT) && request.line().startsWith("POST");
    return isUpload ? response(200, "") : row.http().get(next());
  }

  private ObjectNode input(Row row) {
    return json(row.input().replace("URL", server.url("")).replace("SMTP_PORT", "" + smtp.port()));
  }

  private ActivatedJob job(Row row, ObjectNode input, String headers, Says... answers) {
    script = List.of(answers);
    server.otherwise(request -> respond(row, request));
    rig.replies =
        sent ->
            sent instanceof PublishMessage || sent instanceof CorrelateAtOnce
                ? CLUSTER.get(next())
                : null;
    if (!AGENT_SUB_PROCESSES.contains(row.type())) return rig.job(row.type(), input, json(headers));
    ObjectNode variables =
        json("{'toolCallResults': [], 'adHocSubProcessElements': []}").setAll(input);
    ActivatedJob job =
        rig.job(row.type(), Tenants.DEFAULT, WorkerRig.mappings(input), variables, json(headers));
    return copy(job, job.retries(), JobKind.AD_HOC_SUB_PROCESS);
  }

  private static ActivatedJob copy(ActivatedJob job, int retries, JobKind kind) {
    return new ActivatedJob(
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
        retries,
        0,
        job.variables(),
        job.tenantId(),
        kind,
        List.of(),
        null);
  }

  private static FailJob failure(JobCommand outcome) {
    return assertInstanceOf(FailJob.class, outcome, outcome::toString);
  }

  @Test
  void shouldHaveARowForEveryConnector() {
    assertEquals(
        OutboundConnectors.of(rig.core(), null, InstantSource.system()).stream()
            .map(Outbound::type)
            .collect(Collectors.toSet()),
        rows().stream().map(Row::type).collect(Collectors.toSet()));
  }

  @Test
  void shouldHaveARowForEveryProviderOfTheAgent() {
    // The incident for an unknown provider lists the known ones.
    String text =
        failure(rig.run(rig.job(AI_AGENT_TASK, json(agentInput("none", KEY)), json("{}"))))
            .errorMessage();

    assertEquals(
        Set.of(text.replaceAll(".*one of |, but .*", "").split(", ", -1)),
        MODELS.stream().map(Model::provider).collect(Collectors.toSet()));
  }

  /// The rows in which the scripted request does the work of a task.
  static Stream<Arguments> unknownOutcomes() {
    return rows().stream()
        .filter(row -> !row.name().equals(DOCUMENT) && !AGENT_SUB_PROCESSES.contains(row.type()))
        .filter(row -> !row.isRepeatable() || !MCP_CLIENTS.contains(row.type()))
        .filter(row -> !row.isRepeatable() || !row.type().equals(SLACK))
        .flatMap(row -> Stream.of(Says.UNKNOWN, Says.CUT).map(says -> arguments(row, says)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("unknownOutcomes")
  void shouldNeverRetryACallThatIsAllowedOnce(Row row, Says first) {
    String headers = "{'retryBackoff': 'PT1S', 'skep.atMostOnce': 'true'}";

    FailJob failure = failure(rig.run(job(row, input(row), headers, first, Says.SUCCESS)));

    assertEquals(0, failure.retries());
    assertTrue(failure.errorMessage().startsWith("The call was made"), failure::errorMessage);
    assertEquals(1, requests.get());
    assertEquals(1, rig.sent.stream().filter(SetVariables.class::isInstance).count());
  }

  static Stream<Arguments> table() {
    return rows().stream()
        .flatMap(row -> Stream.of(Says.values()).map(says -> arguments(row, says)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("table")
  void shouldFollowTheRule(Row row, Says first) {
    JobCommand outcome =
        rig.run(job(row, input(row), "{'retryBackoff': 'PT0S'}", first, Says.SUCCESS));

    switch (first) {
      case SUCCESS, TEMPORARY -> assertInstanceOf(CompleteJob.class, outcome, outcome::toString);
      case PERMANENT -> assertEquals(0, failure(outcome).retries());
      case UNKNOWN, CUT -> {
        assertEquals(row.isRepeatable() ? 2 : 0, failure(outcome).retries());
        assertEquals(
            !row.isRepeatable(), failure(outcome).errorMessage().startsWith(CallProgress.IN_DOUBT));
      }
    }
    assertEquals(first == Says.TEMPORARY ? 2 : 1, requests.get());
    assertEquals(first == Says.TEMPORARY, rig.nowMs.get() >= 500, "whether it has waited");
  }

  static Stream<Arguments> failures() {
    return rows().stream()
        .flatMap(
            row ->
                Stream.of(Says.PERMANENT, Says.UNKNOWN, Says.CUT)
                    .map(says -> arguments(row, says)));
  }

  /// A mail that the server has received in full is never sent again.
  private static int retriesAfter(Row row, Says says) {
    return row.type().equals(EMAIL) && (says == Says.UNKNOWN || says == Says.CUT) ? 0 : 2;
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("failures")
  void shouldUseARetryIfTheJobTypeHasAPolicy(Row row, Says first) {
    rig.typeHasRetryPolicy = true;

    JobCommand outcome = rig.run(job(row, input(row), "{}", first, Says.SUCCESS));

    assertEquals(retriesAfter(row, first), failure(outcome).retries());
    assertEquals(1, requests.get());
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("table")
  void shouldFollowTheRulesOfRelease04(Row row, Says first) {
    // given
    rig.rules = ModelRules.RELEASE_0_4;
    boolean isResent =
        first == Says.TEMPORARY
            && List.of(REST, GRAPHQL).contains(row.type())
            && !row.name().equals(DOCUMENT);
    boolean isOther2xx = row.type().equals(SENDGRID) && first == Says.UNKNOWN;

    // when
    JobCommand outcome = rig.run(job(row, input(row), "{}", first, Says.SUCCESS));

    // then
    if (first == Says.SUCCESS || isResent || isOther2xx)
      assertInstanceOf(CompleteJob.class, outcome, outcome::toString);
    else assertEquals(retriesAfter(row, first), failure(outcome).retries());
    assertEquals(isResent ? 2 : 1, requests.get());
    assertEquals(isResent ? 1_000 : 0, rig.nowMs.get());
  }

  @ParameterizedTest
  @MethodSource("rows")
  void shouldRaiseAnIncidentForAProviderThatStaysUnavailable(Row row) {
    // given
    ActivatedJob job = job(row, input(row), "{}", Says.TEMPORARY);
    ActivatedJob last = copy(job, 1, job.kind());

    // when
    FailJob failure = failure(rig.run(last));
    for (int waits = 0; failure.retries() == 1 && waits < 30; waits++) {
      assertTrue(failure.errorMessage().startsWith("Waiting "), failure::errorMessage);
      rig.nowMs.addAndGet(failure.backoffMs());
      failure = failure(rig.run(last));
    }

    // then
    assertEquals(0, failure.retries());
    assertTrue(rig.nowMs.get() >= FailureRule.PATIENCE_MS, rig.nowMs::toString);
    assertTrue(requests.get() < 20, "the delays grow");
  }

  @ParameterizedTest
  @MethodSource("rows")
  void shouldSendNothingIfARequiredTextIsNull(Row row) {
    ObjectNode input = input(row);
    int name = row.text().lastIndexOf('/');
    ((ObjectNode) input.at(row.text().substring(0, name))).putNull(row.text().substring(name + 1));

    assertEquals(0, failure(rig.run(job(row, input, "{}", Says.SUCCESS))).retries());
    assertEquals(0, requests.get());
  }

  @Test
  void shouldExplainThatAnSmtpServerOffersOnlyOAuth() {
    Row row = rows().stream().filter(each -> each.type().equals(EMAIL)).findAny().orElseThrow();
    smtp.greeting = "250-mock\r\n250 AUTH XOAUTH2";
    ObjectNode input =
        input(row).set("authentication", json("{'username': 'u', 'password': 'hush'}"));

    FailJob failure = failure(rig.run(job(row, input, "{}", Says.SUCCESS)));

    assertEquals(0, failure.retries());
    assertTrue(failure.errorMessage().contains("offers only XOAUTH2"), failure::errorMessage);
  }
}
