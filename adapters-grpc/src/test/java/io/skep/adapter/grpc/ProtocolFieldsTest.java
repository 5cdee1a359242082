package io.skep.adapter.grpc;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ConditionsEvaluated;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Answer.InstanceCompleted;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Checks every field of the gateway protocol version that Skep compiles against. If you add a call
/// or upgrade the protocol, this test reports unhandled fields: implement them or list them here.
class ProtocolFieldsTest {

  /// Fields of requests that may say anything, and why.
  private static final Map<String, String> IGNORED =
      Map.of(
          "ActivateJobsRequest.tenantFilter",
          "there is one tenant, whoever asks",
          "StreamActivatedJobsRequest.tenantFilter",
          "there is one tenant, whoever asks",
          "CompleteJobRequest.result",
          "it has a test of its own, TaskListenerJobsTest",
          "DeleteResourceRequest.deleteHistory",
          "it comes after the command, and has a test of its own below");

  /// Fields of responses that always have their default value, and why.
  private static final Map<String, String> UNSET =
      Map.ofEntries(
          Map.entry("ActivatedJob.kind", "BPMN_ELEMENT is the default"),
          Map.entry("ActivatedJob.userTask", "for listeners of user tasks only"),
          Map.entry("DeleteResourceResponse.batchOperation", "with deleteHistory only"),
          Map.entry("Deployment.decision", "not in this deployment"),
          Map.entry("Deployment.decisionRequirements", "not in this deployment"),
          Map.entry("Deployment.form", "not in this deployment"),
          Map.entry("EvaluateDecisionResponse.failedDecisionId", "for evaluations that fail"),
          Map.entry("EvaluateDecisionResponse.failureMessage", "for evaluations that fail"),
          Map.entry("TopologyResponse.clusterId", "clusters have a name and no id"));

  /// What calls are answered with that need more than [Done].
  private static final Map<String, Answer> ANSWERS =
      Map.of(
          "DeployResource",
          Samples.deployed(new Resource("a.bpmn", new byte[0])),
          "DeployProcess",
          Samples.deployed(new Resource("a.bpmn", new byte[0])),
          "EvaluateDecision",
          Samples.EVALUATED,
          "CreateProcessInstance",
          Samples.CREATED,
          "CreateProcessInstanceWithResult",
          new InstanceCompleted(Samples.CREATED, Samples.VARIABLES),
          "EvaluateConditional",
          new ConditionsEvaluated(5, List.of(Samples.CREATED), "<default>"));

  @AutoClose private final ServerFixture fixture = new ServerFixture();
  private final FakeGateway gateway = fixture.gateway;

  /// A request with one field changed, and the same without that change.
  private record Variation(String field, Message reference, Message changed) {}

  @Test
  void shouldHeedOrRefuseEveryFieldThatIsNotIgnoredOnPurpose() throws Exception {
    // given
    gateway.replies = _ -> new Refused(Reason.NOT_LEADER, "sent", -1);
    var ignored = new TreeSet<String>();

    // when
    for (var method : implemented()) {
      Message base = base(method);
      var variations = new ArrayList<Variation>();
      vary(base, base.getDescriptorForType().getName(), UnaryOperator.identity(), variations);
      for (Variation each : variations) {
        Object reference = outcome(method, each.reference());
        boolean isRefused = reference instanceof Status;
        if (!isRefused && outcome(method, each.changed()).equals(reference)) {
          ignored.add(each.field());
        }
      }
    }

    // then
    var outdated = new TreeSet<>(IGNORED.keySet());
    outdated.removeIf(listed -> ignored.removeIf(field -> isWithin(field, listed)));
    assertEquals(Set.of(), ignored, "neither heeded nor refused, nor in the list above");
    assertEquals(Set.of(), outdated, "in the list above, but heeded");
  }

  @Test
  void shouldSetEveryFieldThatIsNotLeftOutOnPurpose() throws Exception {
    // given
    var partition = new PartitionState(1, PartitionRole.FOLLOWER, 4, false);
    var broker = new Broker(1, new Address("broker-1", 26501), "0.1.0", List.of(partition));
    gateway.topology = new Topology(List.of(broker), 1, 1, 1);
    var unset = new TreeSet<String>();

    // when
    for (var method : implemented()) {
      gateway.answerWith(ANSWERS.getOrDefault(method.getBareMethodName(), new Done(7)));
      findUnset(response(method), unset);
    }

    // then
    assertEquals(new TreeSet<>(UNSET.keySet()), unset);
  }

  @Test
  void shouldNameTheBatchThatDeletesTheHistoryOfAResource() {
    // given
    var request = DeleteResourceRequest.newBuilder().setResourceKey(7).setDeleteHistory(true);

    // when
    var response = GatewayGrpc.newBlockingStub(fixture.channel).deleteResource(request.build());

    // then
    assertEquals("8", response.getBatchOperation().getBatchOperationKey());
    assertEquals(
        "DELETE_PROCESS_INSTANCE", response.getBatchOperation().getBatchOperationType().name());
  }

  private List<MethodDescriptor<Message, Message>> implemented() throws Exception {
    var implemented = new ArrayList<MethodDescriptor<Message, Message>>();
    for (var each : GatewayGrpc.getServiceDescriptor().getMethods()) {
      @SuppressWarnings("unchecked")
      var method = (MethodDescriptor<Message, Message>) each;
      boolean isMissing =
          outcome(method, base(method)) instanceof Status status
              && status.getCode() == Status.Code.UNIMPLEMENTED;
      if (!isMissing) implemented.add(method);
    }
    return implemented;
  }

  /// A request that is let in.
  private static Message base(MethodDescriptor<Message, Message> method) {
    var marshaller = (PrototypeMarshaller<Message>) method.getRequestMarshaller();
    Message prototype = marshaller.getMessagePrototype();
    return prototype instanceof StreamActivatedJobsRequest request
        ? request.toBuilder().setType("work").setTimeout(1).build()
        : prototype;
  }

  private static void vary(
      Message part, String path, UnaryOperator<Message> whole, List<Variation> variations) {
    for (FieldDescriptor field : part.getDescriptorForType().getFields()) {
      String name = path + "." + field.getName();
      if (field.getJavaType() == JavaType.MESSAGE) {
        Message inner = part.newBuilderForType().newBuilderForField(field).build();
        vary(inner, name, changed -> whole.apply(with(part, field, changed)), variations);
      } else {
        Message changed = with(part, field, other(field));
        variations.add(new Variation(name, whole.apply(part), whole.apply(changed)));
      }
    }
  }

  private static Message with(Message message, FieldDescriptor field, Object value) {
    var builder = message.toBuilder();
    if (field.isRepeated()) builder.addRepeatedField(field, value);
    else builder.setField(field, value);
    return builder.build();
  }

  private static Object other(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case STRING -> field.getName().equals("variables") ? "{\"x\":1}" : "x";
      case BYTE_STRING -> ByteString.copyFromUtf8("x");
      case INT -> 7;
      case LONG -> 7L;
      case BOOLEAN -> true;
      case ENUM -> field.getEnumType().getValues().getLast();
      default -> throw new IllegalArgumentException("Expected another kind of field: " + field);
    };
  }

  /// What a request comes to: what the use cases are asked for, or the status that refuses it.
  private Object outcome(MethodDescriptor<Message, Message> method, Message request)
      throws Exception {
    var client = new RecordingClient<Message, Message>();
    var call = fixture.channel.newCall(method, CallOptions.DEFAULT);
    ClientCalls.asyncServerStreamingCall(call, request, client);
    while (true) {
      var sent = gateway.sent.poll();
      if (sent != null) return List.of(comparable(sent.command()), sent.timeoutMs());
      var activation = gateway.activations.poll();
      if (activation != null) {
        activation.receiver().onDone();
        return List.of(activation.command(), activation.requestTimeoutMs());
      }
      var stream = gateway.streams.poll();
      if (stream != null) {
        call.cancel("seen", null);
        return stream.terms();
      }
      Status status = client.endWithin(10);
      if (status != null && gateway.sent.isEmpty()) return status.isOk() ? "answered" : status;
    }
  }

  /// Files are compared by what is in them.
  private static Object comparable(Object command) {
    if (!(command instanceof DeployResources deploy)) return command;
    return List.of(
        deploy.tenantId(),
        deploy.resources().stream()
            .map(file -> file.name() + new String(file.content(), StandardCharsets.UTF_8))
            .toList());
  }

  private static boolean isWithin(String field, String listed) {
    return field.equals(listed) || field.startsWith(listed + ".");
  }

  private Message response(MethodDescriptor<Message, Message> method) throws Exception {
    var client = new RecordingClient<Message, Message>();
    var call = fixture.channel.newCall(method, CallOptions.DEFAULT);
    ClientCalls.asyncServerStreamingCall(call, base(method), client);
    switch (method.getBareMethodName()) {
      case "ActivateJobs" -> {
        var receiver = gateway.activations.poll(60, SECONDS).receiver();
        receiver.onJobs(List.of(Samples.job(1, "{\"a\":1}")));
        receiver.onDone();
      }
      case "StreamActivatedJobs" ->
          gateway.streams.poll(60, SECONDS).receiver().onJob(Samples.job(1, "{\"a\":1}"));
      default -> {}
    }
    Message response = client.messages.poll(60, SECONDS);
    assertNotNull(
        response, () -> "Expected an answer to " + method.getBareMethodName() + " in ANSWERS");
    call.cancel("seen", null);
    return response;
  }

  private static void findUnset(Message message, Set<String> unset) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      String name = message.getDescriptorForType().getName() + "." + field.getName();
      if (!message.getAllFields().containsKey(field)) {
        unset.add(name);
      } else if (field.getJavaType() == JavaType.MESSAGE) {
        Object value =
            field.isRepeated() ? message.getRepeatedField(field, 0) : message.getField(field);
        findUnset((Message) value, unset);
      }
    }
  }
}
