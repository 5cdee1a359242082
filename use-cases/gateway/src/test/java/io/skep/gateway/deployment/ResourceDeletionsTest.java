package io.skep.gateway.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.TenantScope;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceDeletionsTest {

  @ParameterizedTest
  @CsvSource({",,false", ",true,true", ",false,false", "true,false,true", "false,true,false"})
  void shouldPreferTheRequestToTheSetting(Boolean requested, Boolean configured, boolean checks) {
    CommandGateway brokers = (_, _, _, _) -> fail("A plan sends nothing");
    var deletions = new ResourceDeletionsUseCase(null, settings(configured));

    var plan = deletions.plan(7, requested, TenantScope.OFF);

    assertEquals(new DeleteResource(7, !checks), plan.command());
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
