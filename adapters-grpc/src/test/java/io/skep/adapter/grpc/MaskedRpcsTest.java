package io.skep.adapter.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A caller with a role and without tenants, whose calls need no scope but for its masks.
class MaskedRpcsTest {
  private static final Access MASKED =
      new Access() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public void identify(String authorization, Listener listener) {
          listener.identified(new Caller("ada", Set.of(Role.OPERATE), List.of()));
        }

        @Override
        public TenantScope tenants(Caller caller) {
          var masked = new MaskedVariables(List.of("email"));
          return TenantScope.OFF
              .masking(masked)
              .guarding(new MaskGuard(masked, MaskGuard.Overwrite.REJECT));
        }
      };

  private final ServerFixture fixture = new ServerFixture(MASKED);
  private final FakeGateway gateway = fixture.gateway;
  private final GatewayGrpc.GatewayBlockingStub client =
      fixture.stubOf("ada").withDeadlineAfter(60, TimeUnit.SECONDS);

  @AfterEach
  void stop() {
    fixture.close();
  }

  private void complete(String variables) {
    client.completeJob(
        CompleteJobRequest.newBuilder().setJobKey(7).setVariables(variables).build());
  }

  @Test
  void shouldLeaveTheMaskOut() throws Exception {
    complete("{\"email\":\"[masked]\",\"note\":1}");

    var sent = (CompleteJob) gateway.sent.take().command().itself();
    assertEquals("{\"note\":1}", sent.variables().toString());
  }

  @Test
  void shouldDenyOverwritingAMaskedValue() {
    var refusal = assertThrows(StatusRuntimeException.class, () -> complete("{\"email\":null}"));

    assertEquals(Status.Code.PERMISSION_DENIED, refusal.getStatus().getCode());
  }
}
