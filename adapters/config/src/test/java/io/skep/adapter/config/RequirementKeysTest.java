package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.requirement.NodeRequirements;
import io.skep.domain.requirement.Requirement;
import io.skep.domain.requirement.RequirementSettings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequirementKeysTest {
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
    NodeRequirements guards = GatewayConfig.of(given.gateway()).guards().guards();

    // then
    assertEquals(
        List.of(Requirement.Kind.values()),
        guards.active().stream().map(Requirement::kind).toList());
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
    RequirementSettings settings = BrokerConfig.of(given.broker()).guards();

    // then
    var exempt = List.of(Requirement.Kind.MASKS, Requirement.Kind.MULTI_TENANCY);
    assertEquals(
        new RequirementSettings(new NodeRequirements(List.of(), exempt, false), true), settings);
  }

  @Test
  void shouldRejectAnUnknownGuard() {
    // when
    String problem =
        new Given(directory)
            .property(RequirementSettings.ALLOW_MISSING_KEY, "mask")
            .problem(Role.GATEWAY);

    // then
    assertTrue(problem.contains("authentication, authorizations, multiTenancy, masks"), problem);
  }
}
