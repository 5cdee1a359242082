package io.skep.adapter.grpc;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.ClientCalls;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.ReferencedCommand;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The fields and calls of 8.10, as a client uses them that knows the protocol by reflection.
class LaterProtocolTest {
  private static final JsonObject NONE = JsonObject.empty();
  private static final Path PERMISSION_TABLE =
      Path.of("../testing/integration/src/test/resources/io/skep/bootstrap/permission/calls.txt");

  @AutoClose private final ServerFixture fixture = new ServerFixture();
  private FileDescriptor protocol;

  @BeforeEach
  void reflect() throws Exception {
    var answers = new RecordingClient<ServerReflectionRequest, ServerReflectionResponse>();
    var requests = ServerReflectionGrpc.newStub(fixture.channel).serverReflectionInfo(answers);
    requests.onNext(
        ServerReflectionRequest.newBuilder()
            .setFileContainingSymbol(GatewayGrpc.SERVICE_NAME)
            .build());
    var file = answers.next().getFileDescriptorResponse().getFileDescriptorProto(0);
    requests.onCompleted();
    protocol = FileDescriptor.buildFrom(FileDescriptorProto.parseFrom(file), new FileDescriptor[0]);
  }

  @Test
  void shouldHaveARowInThePermissionTableForEachCall() throws IOException {
    // given
    var calls = new TreeSet<String>();
    for (var method : protocol.getServices().getFirst().getMethods()) calls.add(method.getName());

    // when
    var rows = new TreeSet<String>();
    for (String line : Files.readAllLines(PERMISSION_TABLE))
      if (line.startsWith("gRPC ")) rows.add(line.split(" ", -1)[1]);

    // then
    assertEquals(calls, rows, "the gRPC calls in " + PERMISSION_TABLE);
  }

  @Test
  void shouldDescribeEveryLaterField() {
    for (LaterField field : LaterField.values()) {
      var message = protocol.findMessageTypeByName(field.messageName);
      assertEquals(field.number, message.findFieldByName(field.fieldName).getNumber());
    }
  }

  @Test
  void shouldPassOnLeaseTokens() throws Exception {
    String leased = "jobKey: 5 jobLeaseToken: 't' ";
    assertEquals(
        new CompleteJob(5, NONE, null, "t", "ORD-ä"),
        send("CompleteJob", leased + "businessId: 'ORD-ä'"));
    assertEquals(new FailJob(5, 0, 0, "", NONE, "t"), send("FailJob", leased));
    assertEquals(new ThrowError(5, "", "", NONE, "t"), send("ThrowError", leased));
    assertEquals(
        new ChangeJob(5, JobChanges.NONE.withRetries(2), "t"),
        send("UpdateJobRetries", leased + "retries: 2"));
    assertEquals(
        new ChangeJob(5, JobChanges.NONE.withTimeout(3), "t"),
        send("UpdateJobTimeout", leased + "timeout: 3"));
  }

  @Test
  void shouldKeepTheTokenBesideLongVariables() throws Exception {
    String variables = "{\"a\":\"%s\"}".formatted("x".repeat(5_000));
    assertEquals(
        new CompleteJob(5, Samples.json(variables), null, "t", ""),
        send("CompleteJob", "jobKey: 5 jobLeaseToken: 't' variables: '%s'".formatted(variables)));
  }

  @Test
  void shouldUpdatePriorities() throws Exception {
    assertEquals(
        new ReferencedCommand(new ChangeJob(5, JobChanges.NONE.withPriority(-3), "t"), 9),
        send(
            "UpdateJobPriority",
            "jobKey: 5 priority: -3 operationReference: 9 jobLeaseToken: 't'"));
    assertEquals(
        new ChangeJob(5, JobChanges.NONE.withPriority(0), ""),
        send("UpdateJobPriority", "jobKey: 5 priority: 0"));
    assertEquals(
        Status.Code.INVALID_ARGUMENT, call("UpdateJobPriority", "jobKey: 5").end().getCode());
  }

  @Test
  void shouldPassOnBusinessIds() throws Exception {
    assertEquals(
        new AssignBusinessId(5, "a"),
        send("AssignProcessInstanceBusinessId", "processInstanceKey: 5 businessId: 'a'"));
    assertEquals(
        "a",
        ((PublishMessage) send("PublishMessage", "name: 'paid' businessId: 'a'")).businessId());
  }

  @Test
  void shouldRequestLeasesAndReturnTheNewerJobFields() throws Exception {
    // when
    call("ActivateJobs", "type: 'work' withLease: false");
    assertFalse(fixture.gateway.activations.poll(60, SECONDS).command().withLease());
    call("ActivateJobs", "type: 'work' withLease: true");
    assertTrue(fixture.gateway.activations.poll(60, SECONDS).command().withLease());
    var client = call("StreamActivatedJobs", "type: 'work' timeout: 1 withLease: true");
    var opened = fixture.gateway.streams.poll(60, SECONDS);
    ActivatedJob plain = Samples.job(1, "{}");
    opened.receiver().onJob(plain.with(NONE, ActivatedJob.Extras.of(-4, "t", "a")));
    opened.receiver().onJob(plain);

    // then
    assertTrue(opened.terms().withLease());
    assertEquals(List.of(-4, "a", "t", "default"), laterValues(client.next()));
    assertEquals(List.of(0, "", "", "default"), laterValues(client.next()));
  }

  private static List<Object> laterValues(DynamicMessage job) {
    return Arrays.stream(
            new String[] {"priority", "businessId", "jobLeaseToken", "physicalTenantId"})
        .map(name -> job.getField(job.getDescriptorForType().findFieldByName(name)))
        .toList();
  }

  private Command send(String name, String request) throws Exception {
    var client = call(name, request);
    client.next();
    return fixture.gateway.nextCommand();
  }

  private RecordingClient<DynamicMessage, DynamicMessage> call(String name, String text)
      throws Exception {
    var described = protocol.getServices().getFirst().findMethodByName(name);
    var request = DynamicMessage.newBuilder(described.getInputType());
    TextFormat.merge(text, request);
    var method =
        MethodDescriptor.newBuilder(
                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(described.getInputType())),
                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(described.getOutputType())))
            .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
            .setFullMethodName(GatewayGrpc.SERVICE_NAME + "/" + name)
            .build();
    var client = new RecordingClient<DynamicMessage, DynamicMessage>();
    ClientCalls.asyncServerStreamingCall(
        fixture.channel.newCall(method, CallOptions.DEFAULT), request.build(), client);
    return client;
  }
}
