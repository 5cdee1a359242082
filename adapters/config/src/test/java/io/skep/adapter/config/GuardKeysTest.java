package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.guard.Guard;
import io.skep.domain.guard.GuardSettings;
import io.skep.domain.guard.NodeGuards;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardKeysTest {
  @TempDir Path directory;

  @Test
  void shouldDeriveTheGuardsFromTheirKeys() {
    // given
    var given =
        new Given(directory)
            .property("camunda.security.authentication.method", "basic")
            .property("zeebe.gateway.multiTenancy.enabled", "true")
            .property("skep.personalData.variables", "email")
            .property("skep.personalData.overwrite", "REJECT");

    // when
    NodeGuards guards = GatewayConfig.of(given.gateway()).guards().guards();

    // then
    assertEquals(List.of(Guard.Kind.values()), guards.active().stream().map(Guard::kind).toList());
    assertEquals(guards, BrokerConfig.of(given.broker()).guards().guards());
  }

  @Test
  void shouldReadTheDeclarationsOfABrokerWithoutAGateway() {
    // given
    var given =
        new Given(directory)
            .variable("ZEEBE_BROKER_GATEWAY_ENABLE", "false")
            .variable("SKEP_CLUSTER_GUARDS_ENFORCE", "true")
            .variable("SKEP_CLUSTER_GUARDS_ALLOWMISSING", "masks, multitenancy");

    // when
    GuardSettings settings = BrokerConfig.of(given.broker()).guards();

    // then
    var exempt = List.of(Guard.Kind.MASKS, Guard.Kind.MULTI_TENANCY);
    assertEquals(new GuardSettings(new NodeGuards(List.of(), exempt, false), true), settings);
  }

  @Test
  void shouldRejectAnUnknownGuard() {
    // when
    String problem =
        new Given(directory)
            .property(GuardSettings.ALLOW_MISSING_KEY, "mask")
            .problem(Role.GATEWAY);

    // then
    assertTrue(problem.contains("authentication, authorizations, multiTenancy, masks"), problem);
  }
}
