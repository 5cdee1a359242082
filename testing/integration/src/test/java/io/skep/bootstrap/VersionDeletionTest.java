package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The gateway's default for deleting a version with running instances.
@Tag("slow")
@Tag("api")
class VersionDeletionTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="review"/>
          <userTask id="review"/>
        </process>
      </definitions>
      """;

  @Test
  void shouldRejectOnBothApisUnlessTheRequestAsksForDraining(@TempDir Path directory)
      throws IOException {
    try (var broker =
        new BrokerWithCallers(directory, "skep.gateway.deletion.rejectIfRunning=true")) {
      // given
      Api api = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
      api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
      long key =
          api.post("process-instances", "{'processDefinitionId':'order'}")
              .json()
              .path("processDefinitionKey")
              .asLong();
      String path = "resources/" + key + "/deletion";

      // when, then
      assertEquals(409, api.post(path, "{}").status());
      assertEquals(409, api.post(path, "{'rejectIfRunning':null}").status());
      assertEquals(Status.Code.FAILED_PRECONDITION, refusalOverGrpc(broker, key));
      assertEquals(200, api.post(path, "{'rejectIfRunning':false}").status());
      assertEquals(404, api.post("process-instances", "{'processDefinitionId':'order'}").status());
    }
  }

  private static Status.Code refusalOverGrpc(BrokerWithCallers broker, long key) {
    int port = broker.cluster().grpcPort(0);
    var channel =
        Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
            .build();
    try {
      var request = DeleteResourceRequest.newBuilder().setResourceKey(key).build();
      var stub = GatewayGrpc.newBlockingStub(channel);
      return assertThrows(StatusRuntimeException.class, () -> stub.deleteResource(request))
          .getStatus()
          .getCode();
    } finally {
      channel.shutdownNow();
    }
  }
}
