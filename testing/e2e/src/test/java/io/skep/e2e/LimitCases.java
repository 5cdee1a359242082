package io.skep.e2e;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayBlockingStub;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ProcessInstanceCreationStartInstruction;
import io.grpc.StatusRuntimeException;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// For each limit, requests that have exactly so many of what it counts.
record LimitCases(RestApi rest, GatewayBlockingStub grpc) {
  /// A process with a service task named `task`.
  static final String PROCESS = "limited";

  /// A process that the webhook `limited` starts.
  static final String HOOKED =
      """
      <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'
          xmlns:z='http://camunda.org/schema/zeebe/1.0' id='d' targetNamespace='t'>
        <process id='hooked' isExecutable='true'><startEvent id='called'><extensionElements><z:properties>
          <z:property name='inbound.type' value='io.camunda:webhook:1'/>
          <z:property name='inbound.context' value='limited'/>
          <z:property name='resultVariable' value='call'/>
        </z:properties></extensionElements></startEvent></process>
      </definitions>""";

  private static final String WEBHOOK = "/inbound/limited";
  private static final String SEARCH = "/v2/process-instances/search";

  /// A row of the manual's table, which a test keeps the same as the code.
  record Limit(String what, int max) {
    static List<Limit> stated() throws IOException {
      return Files.readAllLines(SkepProcess.home().resolve("docs/reference/limits.md")).stream()
          .dropWhile(line -> !line.startsWith("| **Counts per request**"))
          .skip(1)
          .takeWhile(line -> !line.startsWith("| **"))
          .map(line -> line.split("\\|", -1))
          .map(
              cells ->
                  new Limit(cells[1].strip(), Integer.parseInt(cells[2].strip().replace(",", ""))))
          .toList();
    }
  }

  enum Kind {
    DONE,
    INVALID,
    NO_ROOM,
    OTHER
  }

  record Result(Kind kind, String text) {}

  @FunctionalInterface
  interface Call {
    Result send();
  }

  /// Whether a request can reach the limit and be right in all else.
  static boolean canBeValid(Limit limit) {
    return !limit.what().contains("in the body of");
  }

  /// By each API that has such a request. A limit without a case fails.
  List<Call> of(Limit limit, int n) {
    return switch (limit.what()) {
      case "variables in a request" -> starts(members(n));
      case "characters in the name of a variable" -> starts("{\"%s\":1}".formatted("n".repeat(n)));
      // By REST the body around the variables counts too.
      case "levels of nesting in JSON" ->
          List.of(grpcStart(nested(n), 0), restStart(nested(n - 1), 0));
      case "members in one JSON object" -> starts("{\"a\":%s}".formatted(members(n)));
      case "items in all arrays of a JSON document" ->
          starts("{\"a\":[%s]}".formatted(list(n, _ -> "[]")));
      case "values in a JSON document" ->
          List.of(grpcStart(values(n), 0), restStart(values(n - 2), 0));
      case "entries in all lists of a command" -> List.of(grpcStart("{}", n), restStart("{}", n));
      case "characters in a note or a cancellation reason" -> List.of(note("n".repeat(n)));
      // The quotes of the value count too.
      case "bytes in the value or expression that a batch operation sets" ->
          List.of(
              rest(
                  "POST",
                  "/v2/incidents/variable-update",
                  "{\"all\":true,\"name\":\"a\",\"value\":\"%s\"}".formatted("v".repeat(n - 2))));
      case "instances in an import" ->
          List.of(
              rest(
                  "POST",
                  "/v2/process-instances/import/dry-run",
                  "{\"instances\":[%s]}".formatted(list(n, _ -> "{}"))));
      case "properties in the body of a command" ->
          List.of(
              rest("PATCH", "/v2/user-tasks/1", "{\"changeset\":%s}".formatted(members(n - 1))));
      case "JSON values in the body of a search or a batch operation" ->
          search("{\"$or\":[%s]}".formatted(list(n - 3, _ -> "{}")));
      case "conditions in a filter" ->
          search("{\"$or\":[%s]}".formatted(list(n, LimitCases::like)));
      case "values of $in and $notIn in a filter" ->
          search("{\"processInstanceKey\":{\"$in\":[%s]}}".formatted(list(n, "\"%d\""::formatted)));
      case "fields to sort by" ->
          List.of(
              rest(
                  "POST",
                  SEARCH,
                  "{\"sort\":[%s]}".formatted(list(n, _ -> "{\"field\":\"startDate\"}"))));
      case "files and fields in a multipart form" ->
          List.of(restDeploy(Map.of("a.md", "text"), n - 1));
      case "fields in a form that is sent to a webhook" ->
          List.of(
              rest(
                  "POST",
                  WEBHOOK,
                  "application/x-www-form-urlencoded",
                  IntStream.range(0, n).mapToObj("f%d=1"::formatted).collect(joining("&"))));
      case "parts in a multipart request to a webhook" ->
          List.of(
              multipart(
                  WEBHOOK,
                  IntStream.range(0, n).mapToObj("name=\"f%d\"\r\n\r\n1"::formatted).toList()));
      case "files in a deployment" -> deploys(files(n));
      case "XML elements in a deployment" -> deploys(Map.of("elements.bpmn", elements(n)));
      case "XML attributes in a deployment" -> deploys(Map.of("attributes.bpmn", attributes(n)));
      case "rules of decision tables in a deployment" -> deploys(Map.of("rules.dmn", rules(n)));
      case "words, numbers and brackets in the expressions of a request" ->
          deploys(Map.of("terms.bpmn", terms(n)));
      default -> throw new AssertionError("Expected a case for " + limit);
    };
  }

  /// Starts with one text of so many bytes.
  List<Call> ofText(int bytes) {
    return starts("{\"a\":\"%s\"}".formatted("x".repeat(bytes)));
  }

  // ---- inputs

  private static String list(int n, IntFunction<String> item) {
    return IntStream.range(0, n).mapToObj(item).collect(joining(","));
  }

  private static String all(int n, IntFunction<String> item) {
    return IntStream.range(0, n).mapToObj(item).collect(joining());
  }

  private static String members(int n) {
    return "{" + list(n, i -> "\"v" + i + "\":1") + "}";
  }

  private static String nested(int levels) {
    return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
  }

  private static String values(int n) {
    int inList = n - 2;
    return "{\"a\":[%s%s]}"
        .formatted(list(inList / 3, _ -> "{\"b\":1,\"c\":2}"), ",1".repeat(inList % 3));
  }

  private static String like(int i) {
    return "{\"processDefinitionId\":{\"$like\":\"*%d*\"}}".formatted(i);
  }

  private static Map<String, String> files(int n) {
    var files = new LinkedHashMap<String, String>();
    for (int i = 0; i < n; i++) files.put(i + ".form", "{\"id\":\"form-%d\"}".formatted(i));
    return files;
  }

  /// With 3 elements and 7 attributes of its own.
  private static String process(String id, String content) {
    return ("<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'"
            + " xmlns:z='http://camunda.org/schema/zeebe/1.0' id='d' targetNamespace='t'>"
            + "<process id='%s' isExecutable='true'><startEvent id='t0'/>%s</process></definitions>")
        .formatted(id, content);
  }

  /// With 4 elements and 5 attributes.
  private static String step(int i) {
    return ("<serviceTask id='t%2$d'><extensionElements><z:taskDefinition type='x'/></extensionElements>"
            + "</serviceTask><sequenceFlow id='f%1$d' sourceRef='t%1$d' targetRef='t%2$d'/>")
        .formatted(i, i + 1);
  }

  private static String elements(int n) {
    return process("elements", all((n - 3) / 4, LimitCases::step) + "<!---->".repeat((n - 3) % 4));
  }

  private static String attributes(int n) {
    IntFunction<String> own = count -> all(count, i -> " z:a" + i + "='1'");
    int rest = n - 7 - 1;
    String full = own.apply(99);
    return process(
        "attributes",
        all(rest / 100, i -> "<task id='a%d'%s/>".formatted(i, full))
            + "<task id='last'%s/>".formatted(own.apply(rest % 100)));
  }

  private static String terms(int n) {
    return process("terms", all(Math.ceilDiv(n, 100), i -> script(i, Math.min(100, n - 100 * i))));
  }

  /// The bracket is one of the terms.
  private static String script(int i, int terms) {
    return ("<scriptTask id='s%d'><extensionElements><z:script resultVariable='r' expression='=[%s]'/>"
            + "</extensionElements></scriptTask>")
        .formatted(i, list(terms - 1, _ -> "v" + i));
  }

  private static String rules(int n) {
    return ("<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='d' name='d' namespace='n'>"
            + "<decision id='t' name='t'><decisionTable hitPolicy='FIRST'><input><inputExpression><text>a</text>"
            + "</inputExpression></input><output name='o'/>%s</decisionTable></decision></definitions>")
        .formatted(
            all(
                n,
                "<rule><inputEntry><text>%1$d</text></inputEntry><outputEntry><text>%1$d</text></outputEntry></rule>"
                    ::formatted));
  }

  // ---- calls

  private List<Call> starts(String variables) {
    return List.of(grpcStart(variables, 0), restStart(variables, 0));
  }

  private List<Call> search(String filter) {
    return List.of(rest("POST", SEARCH, "{\"filter\":%s}".formatted(filter)));
  }

  /// A note on an instance, which is started when the note is first sent.
  private Call note(String text) {
    var call = new AtomicReference<Call>();
    return () -> call.updateAndGet(known -> known == null ? noteOnNewInstance(text) : known).send();
  }

  private Call noteOnNewInstance(String text) {
    String start = "{\"processDefinitionId\":\"%s\"}".formatted(PROCESS);
    String key =
        RestApi.patiently(() -> rest.post("/v2/process-instances", start))
            .get("processInstanceKey")
            .asText();
    return rest(
        "POST",
        "/v2/process-instances/%s/notes".formatted(key),
        "{\"text\":\"%s\"}".formatted(text));
  }

  private List<Call> deploys(Map<String, String> files) {
    var request = DeployResourceRequest.newBuilder();
    files.forEach(
        (name, text) ->
            request.addResourcesBuilder().setName(name).setContent(ByteString.copyFromUtf8(text)));
    DeployResourceRequest built = request.build();
    return List.of(grpc(() -> grpc.deployResource(built)), restDeploy(files, 0));
  }

  private Call grpcStart(String variables, int instructions) {
    var request =
        CreateProcessInstanceRequest.newBuilder()
            .setBpmnProcessId(PROCESS)
            .setVersion(-1)
            .setVariables(variables);
    for (int i = 0; i < instructions; i++) {
      request.addStartInstructions(
          ProcessInstanceCreationStartInstruction.newBuilder().setElementId("task"));
    }
    CreateProcessInstanceRequest built = request.build();
    return grpc(() -> grpc.createProcessInstance(built));
  }

  private Call restStart(String variables, int instructions) {
    String more =
        instructions == 0
            ? ""
            : ",\"startInstructions\":[%s]"
                .formatted(list(instructions, _ -> "{\"elementId\":\"task\"}"));
    return rest(
        "POST",
        "/v2/process-instances",
        "{\"processDefinitionId\":\"%s\",\"variables\":%s%s}".formatted(PROCESS, variables, more));
  }

  private Call restDeploy(Map<String, String> files, int fields) {
    var parts = new ArrayList<String>();
    files.forEach(
        (name, text) ->
            parts.add("name=\"resources\"; filename=\"%s\"\r\n\r\n%s".formatted(name, text)));
    for (int i = 0; i < fields; i++) parts.add("name=\"tenantId\"\r\n\r\n<default>");
    return multipart("/v2/deployments", parts);
  }

  private Call multipart(String path, List<String> parts) {
    String form =
        all(parts.size(), i -> "--cut\r\ncontent-disposition: form-data; " + parts.get(i) + "\r\n")
            + "--cut--\r\n";
    return rest("POST", path, "multipart/form-data; boundary=cut", form);
  }

  private Call rest(String method, String path, String json) {
    return rest(method, path, "application/json", json);
  }

  private Call rest(String method, String path, String type, String body) {
    byte[] bytes = ByteString.copyFromUtf8(body).toByteArray();
    return () -> {
      try {
        RestApi.Response response = rest.send(method, path, type, bytes);
        Kind failure = response.status() == 400 ? Kind.INVALID : Kind.OTHER;
        return new Result(response.status() == 200 ? Kind.DONE : failure, response.toString());
      } catch (RestApi.Outage e) {
        boolean isFull = e.getMessage().contains("RESOURCE_EXHAUSTED");
        return new Result(isFull ? Kind.NO_ROOM : Kind.OTHER, e.getMessage());
      }
    };
  }

  private static Call grpc(Runnable call) {
    return () -> {
      try {
        call.run();
        return new Result(Kind.DONE, "");
      } catch (StatusRuntimeException e) {
        Kind kind =
            switch (e.getStatus().getCode()) {
              case INVALID_ARGUMENT -> Kind.INVALID;
              case RESOURCE_EXHAUSTED -> Kind.NO_ROOM;
              default -> Kind.OTHER;
            };
        return new Result(kind, e.getMessage());
      }
    };
  }
}
