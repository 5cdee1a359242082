package io.skep.gateway.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Reply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceDeletionsTest {
  private record Brokers(int logicVersion) implements CommandGateway {
    @Override
    public void send(
        PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
      throw new AssertionError("A plan sends nothing");
    }

    @Override
    public boolean supports(Feature feature) {
      return feature.isIn(logicVersion);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "     ,      , 18, false, false",
    "     , true , 18, true , false",
    "     , false, 18, false, true",
    "true , false, 18, true , false",
    "false, true , 18, false, true",
    "false,      , 17, false, false"
  })
  void shouldPreferTheRequestToTheSetting(
      Boolean requested, Boolean configured, int logicVersion, boolean checks, boolean drains) {
    var brokers = new Brokers(logicVersion);
    var deletions = new ResourceDeletionsUseCase(null, brokers, settings(configured));

    var plan = deletions.plan(7, requested, TenantScope.OFF);

    assertEquals(new DeleteResource(7, drains), plan.command());
    assertEquals(checks, !brokers.equals(plan.guard().apply(brokers)));
  }

  private static GatewaySettings settings(Boolean rejectIfRunning) {
    GatewaySettings usual = GatewaySettings.defaults();
    return new GatewaySettings(
        usual.requestTimeout(),
        usual.longPolling(),
        usual.heapBytes(),
        usual.commandSize(),
        usual.audit(),
        usual.takesTraces(),
        usual.keyRetention(),
        usual.rateLimits(),
        rejectIfRunning);
  }
}
