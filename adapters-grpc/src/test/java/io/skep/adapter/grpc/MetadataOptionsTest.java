package io.skep.adapter.grpc;

import static io.skep.adapter.grpc.ServerFixture.failure;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayBlockingStub;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployProcessRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ProcessRequestObject;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ResolveIncidentRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.Resource;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The metadata that stages a deployment, names a version tag or asks for current inputs.
class MetadataOptionsTest {
  private static final ByteString CONTENT = ByteString.copyFromUtf8("<definitions/>");
  private static final DeployResourceRequest DEPLOY =
      DeployResourceRequest.newBuilder()
          .addResources(Resource.newBuilder().setName("order.bpmn").setContent(CONTENT))
          .build();
  private static final CreateProcessInstanceRequest CREATE =
      CreateProcessInstanceRequest.newBuilder().setBpmnProcessId("order").setVersion(-1).build();

  @AutoClose private final ServerFixture fixture = new ServerFixture();

  private GatewayBlockingStub with(String name, String... values) {
    var headers = new Metadata();
    for (String value : values) {
      if (name.endsWith("-bin"))
        headers.put(Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER), value.getBytes(UTF_8));
      else headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
    }
    return fixture.stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private <T> T commandOf(Class<T> type, Executable call) {
    fixture.gateway.answerWith(new Rejection(Rejection.Reason.NOT_FOUND, "recorded"));
    assertEquals(Status.Code.NOT_FOUND, failure(call).getStatus().getCode());
    return assertInstanceOf(type, fixture.gateway.nextCommand());
  }

  private static void assertInvalid(String part, Executable call) {
    Status status = failure(call).getStatus();
    assertEquals(Status.Code.INVALID_ARGUMENT, status.getCode());
    assertTrue(status.getDescription().contains(part), status::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @SuppressWarnings("deprecation")
  void shouldStageADeploymentOnRequest(boolean isStaged) {
    GatewayBlockingStub stub = with("skep-staged", "" + isStaged);
    var older =
        DeployProcessRequest.newBuilder()
            .addProcesses(
                ProcessRequestObject.newBuilder().setName("order.bpmn").setDefinition(CONTENT))
            .build();

    assertEquals(
        isStaged, commandOf(DeployResources.class, () -> stub.deployResource(DEPLOY)).isStaged());
    assertEquals(
        isStaged, commandOf(DeployResources.class, () -> stub.deployProcess(older)).isStaged());
  }

  @Test
  void shouldNotReleaseADeploymentWithAnUnclearEntry() {
    assertInvalid("true or false", () -> with("skep-staged", "yes").deployResource(DEPLOY));
    assertInvalid("true or false", () -> with("skep-staged", "").deployResource(DEPLOY));
    assertInvalid(
        "true or false", () -> with("skep-staged", "true", "false").deployResource(DEPLOY));
  }

  @Test
  void shouldRetryWithCurrentInputsOnRequest() {
    var request = ResolveIncidentRequest.newBuilder().setIncidentKey(5).build();

    for (boolean isAsked : new boolean[] {true, false})
      assertEquals(
          new ResolveIncident(5, isAsked),
          commandOf(
              ResolveIncident.class,
              () -> with("skep-current-inputs", "" + isAsked).resolveIncident(request)));
    assertInvalid("true or false", () -> with("skep-current-inputs", "1").resolveIncident(request));
  }

  @Test
  void shouldStartTheVersionWithATag() {
    var awaited = CreateProcessInstanceWithResultRequest.newBuilder().setRequest(CREATE).build();

    assertEquals("v2", tagOf(() -> with("skep-version-tag", "v2").createProcessInstance(CREATE)));
    assertEquals(
        "v2", tagOf(() -> with("skep-version-tag", "v2").createProcessInstanceWithResult(awaited)));
    assertEquals(
        "März", tagOf(() -> with("skep-version-tag-bin", "März").createProcessInstance(CREATE)));
    assertEquals("", tagOf(() -> with("skep-staged", "true").createProcessInstance(CREATE)));
  }

  private String tagOf(Executable call) {
    return commandOf(CreateProcessInstance.class, call).versionTag();
  }

  @Test
  void shouldRejectATagThatIsBlankRepeatedOrContradicted() {
    GatewayBlockingStub stub = with("skep-version-tag", "v2");

    assertInvalid(
        "a version tag", () -> with("skep-version-tag", "").createProcessInstance(CREATE));
    assertInvalid(
        "a version tag", () -> with("skep-version-tag", "a", "b").createProcessInstance(CREATE));
    assertInvalid(
        "a key or a version",
        () -> stub.createProcessInstance(CREATE.toBuilder().setVersion(3).build()));
    assertInvalid(
        "a key or a version",
        () -> stub.createProcessInstance(CREATE.toBuilder().setProcessDefinitionKey(7).build()));
  }
}
