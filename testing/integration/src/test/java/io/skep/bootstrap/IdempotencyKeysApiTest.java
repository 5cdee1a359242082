package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayBlockingStub;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Idempotency keys over REST, gRPC and the CLI, on a broker with three partitions.
@Tag("slow")
@Tag("api")
class IdempotencyKeysApiTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="NAME" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="work"/>
          <serviceTask id="work"><extensionElements><zeebe:taskDefinition type="NAME"/></extensionElements></serviceTask>
        </process>
      </definitions>
      """;
  private static final String DECISION =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="greetings" name="Greetings" namespace="x">
        <decision id="greet" name="Greet">
          <variable name="greeting"/><literalExpression><text>"Dear " + name</text></literalExpression>
        </decision>
      </definitions>
      """;

  private static BrokerWithCallers broker;
  private static Api admin;
  private static ManagedChannel channel;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new BrokerWithCallers(directory);
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    int port = broker.cluster().grpcPort(0);
    channel =
        Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
            .build();
  }

  @AfterAll
  static void stop() {
    if (channel != null) channel.shutdownNow();
    if (broker != null) broker.close();
  }

  private static Answer deploy(Api api, String process) {
    return api.upload(
        "deployments", "resources", Map.of(process + ".bpmn", MODEL.replace("NAME", process)));
  }

  private static String creation(String process) {
    return "{'processDefinitionId':'%s'}".formatted(process);
  }

  private static String instanceKey(Answer created) {
    return created.json().path("processInstanceKey").asText();
  }

  private static List<String> activate(String type, int waitMs) {
    String request =
        "{'type':'%s','timeout':600000,'maxJobsToActivate':100,'requestTimeout':%d}"
            .formatted(type, waitMs);
    return admin.post("jobs/activation", request).json().findValuesAsText("jobKey");
  }

  /// Makes a call twice with one key, and returns the answer that both must get.
  private static Answer twice(String key, Function<Api, Answer> call) {
    Answer first = call.apply(admin.withKey(key));
    assertEquals(first, call.apply(admin.withKey(key)));
    return first;
  }

  private static void assertOtherRequest(Answer answer) {
    assertEquals(400, answer.status(), answer::toString);
    assertTrue(answer.body().contains("the request is different"), answer::toString);
  }

  @Test
  void shouldRunARejectedCommandAgainOnceItsCauseIsGone() {
    // given
    Function<Api, Answer> create = api -> api.post("process-instances", creation("early"));
    assertEquals(404, create.apply(admin.withKey("too-early")).status());
    deploy(admin, "early").json();
    String path = "process-instances/" + instanceKey(twice("too-early", create));
    String completion = "jobs/" + activate("early", 5_000).getFirst() + "/completion";
    assertEquals(204, admin.post(path + "/suspension", "{}").status());
    assertEquals(409, admin.withKey("suspended").post(completion, "{}").status());

    // when
    assertEquals(204, admin.post(path + "/resumption", "{}").status());

    // then
    assertEquals(204, twice("suspended", api -> api.post(completion, "{}")).status());
  }

  @Test
  void shouldRunCommandsOnceAndRefuseOtherRequestsOnEveryPartition() {
    // given
    twice("deploy", api -> deploy(api, "once")).json();
    for (int i = 0; i < 12; i++)
      twice("create-" + i, api -> api.post("process-instances", creation("once"))).json();
    List<String> jobs = activate("once", -1);
    assertEquals(12, jobs.size());

    // when
    for (String job : jobs)
      assertEquals(204, twice(job, api -> api.post("jobs/" + job + "/completion", "{}")).status());

    // then
    for (String job : jobs) {
      assertOtherRequest(admin.withKey("create-0").post("jobs/" + job + "/completion", "{}"));
      String message = "{'name':'paid','correlationKey':'%s'}".formatted(job);
      assertOtherRequest(admin.withKey(jobs.getFirst()).post("messages/publication", message));
    }
    assertOtherRequest(deploy(admin.withKey("deploy"), "other"));
    assertOtherRequest(admin.withKey("deploy").post("groups", "{'groupId':'a','name':'A'}"));
  }

  @Test
  void shouldSeparateCallersAndTenants() {
    // given
    Api ada = broker.as(new Caller("ada", Set.of(Role.WORK), List.of("blue", "green")));
    Api bea = broker.as(new Caller("bea", Set.of(Role.WORK), List.of("blue")));
    String message = "{'name':'paid','tenantId':'%s'}";
    Answer first = ada.withKey("k").post("messages/publication", message.formatted("blue"));

    // when
    Answer ofOtherTenant =
        ada.withKey("k").post("messages/publication", message.formatted("green"));
    Answer ofOtherCaller = bea.withKey("k").post("messages/publication", message.formatted("blue"));

    // then
    assertEquals(
        3,
        Stream.of(first, ofOtherTenant, ofOtherCaller)
            .map(answer -> answer.json().path("messageKey").asText())
            .distinct()
            .count());
    assertEquals(first, ada.withKey("k").post("messages/publication", message.formatted("blue")));
  }

  @Test
  void shouldLetARepeatWaitForTheResultAndForgetTheResultWithItsInstance() {
    // given
    deploy(admin, "awaited").json();
    String request =
        "{'processDefinitionId':'awaited','awaitCompletion':true,'requestTimeout':%d,'variables':{'name':'Ada'}}";
    Api keyed = admin.withKey("await");
    var first =
        CompletableFuture.supplyAsync(
            () -> keyed.post("process-instances", request.formatted(60_000)),
            Thread::startVirtualThread);
    String job = activate("awaited", 60_000).getFirst();
    assertEquals(504, keyed.post("process-instances", request.formatted(200)).status());
    var repeat =
        CompletableFuture.supplyAsync(
            () -> keyed.post("process-instances", request.formatted(60_000)),
            Thread::startVirtualThread);

    // when
    admin.post("jobs/" + job + "/completion", "{}");

    // then
    assertEquals("Ada", first.join().json().at("/variables/name").asText());
    assertEquals(first.join(), repeat.join());
    String deletion = "process-instances/" + instanceKey(first.join()) + "/deletion";
    twice("delete", api -> api.post(deletion, "{}"));
    awaitConflict(api -> api.post("process-instances", request.formatted(60_000)), keyed);
    assertEquals(List.of(), activate("awaited", -1));
  }

  @Test
  void shouldForgetTheResultOfADeletedDecisionInstance() {
    // given
    admin.upload("deployments", "resources", Map.of("greet.dmn", DECISION)).json();
    Function<Api, Answer> evaluate =
        api ->
            api.post(
                "decision-definitions/evaluation",
                "{'decisionDefinitionId':'greet','variables':{'name':'Ada'}}");
    String key = twice("greet", evaluate).json().path("decisionEvaluationKey").asText();

    // when
    assertEquals(204, admin.post("decision-instances/" + key + "/deletion", "{}").status());

    // then
    awaitConflict(evaluate, admin.withKey("greet"));
  }

  private static void awaitConflict(Function<Api, Answer> call, Api api) {
    Await.within(Duration.ofMinutes(1)).until("status 409", () -> call.apply(api).status() == 409);
  }

  @Test
  void shouldRunCallsOfSeveralStepsOnce() {
    // given
    deploy(admin, "batched").json();
    for (int i = 0; i < 3; i++) admin.post("process-instances", creation("batched")).json();
    String filter = "{'filter':{'processDefinitionId':'batched'}}";
    String group = "{'groupId':'clerks','name':'Clerks'}";

    // when
    Answer batch = twice("batch", api -> api.post("process-instances/cancellation", filter));
    Answer created = twice("group", api -> api.post("groups", group));
    Answer rejected = twice("again", api -> api.post("groups", group));

    // then
    assertTrue(batch.json().has("batchOperationKey"));
    assertEquals(201, created.status());
    assertEquals(409, rejected.status());
    assertEquals(204, twice("remove", api -> api.delete("groups/clerks")).status());
    assertEquals(201, twice("again", api -> api.post("groups", group)).status());
    assertOtherRequest(admin.withKey("group").post("groups", group.replace("Clerks", "Others")));
  }

  @Test
  void shouldIgnoreTheOrderOfVariables() {
    Api keyed = admin.withKey("order of variables");
    String signal = "{'signalName':'sorted','variables':%s}";

    Answer first = keyed.post("signals/broadcast", signal.formatted("{'a':1,'b':{'x':1,'y':2}}"));

    assertEquals(200, first.status());
    assertEquals(
        first, keyed.post("signals/broadcast", signal.formatted("{'b':{'y':2,'x':1},'a':1}")));
    assertOtherRequest(
        keyed.post("signals/broadcast", signal.formatted("{'a':1,'b':{'x':2,'y':1}}")));
  }

  @Test
  void shouldStoreAnUploadOnceAndRefuseAnotherFile() {
    for (String path : List.of("documents", "documents/batch")) {
      Answer first = twice(path, api -> api.upload(path, "file", Map.of("a.txt", "a")));

      assertEquals(201, first.status(), first::toString);
      assertOtherRequest(admin.withKey(path).upload(path, "file", Map.of("a.txt", "b")));
      assertOtherRequest(admin.withKey(path).upload(path, "file", Map.of("b.txt", "a")));
    }
  }

  @Test
  void shouldRefuseAnInvalidKeyAndIgnoreTheKeysOfReadsAndActivations() {
    Api keyed = admin.withKey("any");
    String poll = "{'type':'none','timeout':1,'maxJobsToActivate':1,'requestTimeout':-1}";

    Answer tooLong = admin.withKey("k".repeat(256)).post("signals/broadcast", "{'signalName':'a'}");

    assertEquals(400, tooLong.status());
    assertTrue(tooLong.body().contains("idempotency key"), tooLong::toString);
    assertEquals(200, keyed.post("jobs/activation", poll).status());
    assertEquals(200, keyed.search("process-instances", "{}").status());
    assertEquals(200, keyed.search("jobs", "{}").status());
  }

  @Test
  void shouldTakeTheKeyFromGrpcMetadata() {
    // given
    deploy(admin, "called").json();
    String definition = deploy(admin, "unused").json().findPath("processDefinitionKey").asText();
    var create =
        CreateProcessInstanceRequest.newBuilder().setBpmnProcessId("called").setVersion(-1).build();
    var delete =
        DeleteResourceRequest.newBuilder().setResourceKey(Long.parseLong(definition)).build();

    // when
    var first = stub("a").createProcessInstance(create);

    // then
    assertEquals(first, stub("a").createProcessInstance(create));
    assertNotEquals(first, stub("b").createProcessInstance(create));
    assertStatus(Status.Code.INVALID_ARGUMENT, () -> stub("a").deleteResource(delete));
    assertEquals(stub("c").deleteResource(delete), stub("c").deleteResource(delete));
    var missing = delete.toBuilder().setResourceKey(delete.getResourceKey() + 1_000_000).build();
    for (int i = 0; i < 2; i++)
      assertStatus(Status.Code.NOT_FOUND, () -> stub("d").deleteResource(missing));
    var poll = ActivateJobsRequest.newBuilder().setType("a").setMaxJobsToActivate(1).setTimeout(1);
    assertFalse(stub("a").activateJobs(poll.setRequestTimeout(-1).build()).hasNext());
  }

  private static GatewayBlockingStub stub(String key) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("Idempotency-Key", Metadata.ASCII_STRING_MARSHALLER), key);
    return GatewayGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static void assertStatus(Status.Code code, Executable call) {
    assertEquals(code, assertThrows(StatusRuntimeException.class, call).getStatus().getCode());
  }

  @Test
  void shouldSendTheKeyOfTheCommandLineWithEachChange() {
    // given
    deploy(admin, "typed").json();
    String[] start = {"start", "typed", "--idempotency-key", "typed-1"};
    String started = admin.skep(start);
    assertEquals(started, admin.skep(start));
    assertEquals(1, activate("typed", -1).size());
    String one = instanceKey(admin.post("process-instances", creation("typed")));
    String two = instanceKey(admin.post("process-instances", creation("typed")));

    // when
    String[] cancel = {"instance", "cancel", one, two, "--idempotency-key", "typed-2"};
    String canceled = admin.skep(cancel);

    // then
    assertTrue(canceled.startsWith("0\n") && canceled.contains(two), canceled);
    assertEquals(canceled, admin.skep(cancel));
  }
}
