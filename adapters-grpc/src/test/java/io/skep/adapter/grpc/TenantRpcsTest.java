package io.skep.adapter.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ResolveIncidentRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.SetVariablesRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantRpcsTest {
  /// Callers name their tenants, after a while.
  private static final Access TENANTS =
      new Access() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public void identify(String authorization, Listener listener) {
          var caller =
              new Caller("ada", Set.of(Role.OPERATE), List.of(authorization.split(",", -1)));
          Thread.startVirtualThread(() -> listener.identified(caller));
        }

        @Override
        public TenantScope tenants(Caller caller) {
          return new TenantScope(true, caller.tenants());
        }
      };

  private final ServerFixture fixture = new ServerFixture(TENANTS);
  private final FakeGateway gateway = fixture.gateway;
  private final GatewayGrpc.GatewayBlockingStub client =
      fixture.stubOf("blue,red").withDeadlineAfter(20, TimeUnit.SECONDS);

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void shouldSendTheTenantsOfTheCallerWithWhatNamesAKey() throws Exception {
    // when
    client.completeJob(CompleteJobRequest.newBuilder().setJobKey(7).build());

    // then
    var sent = gateway.sent.take();
    var command = (RestrictedCommand) ((AttributedCommand) sent.command()).command();
    assertEquals(List.of("blue", "red"), command.tenantIds());
    assertTrue(sent.patienceMs() <= 20_000, () -> "waits " + sent.patienceMs() + " ms");
  }

  @Test
  void shouldSayWhoAsksForAChange() throws Exception {
    // when
    client.setVariables(
        SetVariablesRequest.newBuilder().setElementInstanceKey(7).setVariables("{}").build());
    client.resolveIncident(ResolveIncidentRequest.newBuilder().setIncidentKey(7).build());

    // then
    var tenants = List.of("blue", "red");
    var set = new SetVariables(7, JsonObject.empty(), false);
    var resolve = new ResolveIncident(7);
    assertEquals(
        AttributedCommand.ofProved(new RestrictedCommand(set, tenants), "ada", false, ""),
        gateway.sent.take().command());
    assertEquals(
        AttributedCommand.ofProved(new RestrictedCommand(resolve, tenants), "ada", false, ""),
        gateway.sent.take().command());
  }

  @Test
  void shouldAnswerWithTheTenantOfTheRequest() throws Exception {
    // when
    var request = PublishMessageRequest.newBuilder().setName("m").setTenantId("red").build();
    var response = client.publishMessage(request);

    // then
    assertEquals("red", response.getTenantId());
    assertEquals("red", ((PublishMessage) gateway.sent.take().command()).tenantId());
  }

  @ParameterizedTest
  @CsvSource({
    "green, PERMISSION_DENIED, not authorized",
    "<default>, PERMISSION_DENIED, not authorized",
    "'', INVALID_ARGUMENT, no tenant identifier",
    "a b, INVALID_ARGUMENT, other than letters",
    "a1234567890123456789012345678901, INVALID_ARGUMENT, longer than 31",
  })
  void shouldRefuseOtherTenants(String tenantId, Status.Code code, String reason) {
    var request = PublishMessageRequest.newBuilder().setName("m").setTenantId(tenantId).build();

    var refusal = assertThrows(StatusRuntimeException.class, () -> client.publishMessage(request));

    assertEquals(code, refusal.getStatus().getCode());
    assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
  }
}
