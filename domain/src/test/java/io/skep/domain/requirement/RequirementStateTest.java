package io.skep.domain.requirement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementStateTest {
  private static final String[] BROKERS = {"0", "1", "2"};

  private final RequirementCluster cluster = new RequirementCluster(3);

  private void assertNotAccepted(String... names) {
    assertEquals(List.of(names), cluster.notAccepted());
  }

  private static void assertContains(String text, String... parts) {
    for (String part : parts) assertTrue(text.contains(part), text);
  }

  @Test
  void shouldRefuseAGatewayWithFewerGuardsAndNameTheKeys() {
    // given
    cluster.start("auth tenants email *Iban", BROKERS);

    // when
    cluster.start("", "bare").start("auth tenants email", "fewer").start("auth tenants *", "more");

    // then
    assertNotAccepted("bare", "fewer");
    assertContains(
        cluster.problem("bare"),
        "skep.access.users",
        "zeebe.gateway.multiTenancy.enabled",
        "skep.cluster.guards.allowMissing=authentication,multiTenancy,masks");
    assertContains(cluster.problem("fewer"), "(skep.personalData.variables: *Iban)");
    assertContains(cluster.problem("1"), cluster.problem("bare"), cluster.problem("fewer"));
  }

  @Test
  void shouldAcceptNoGatewayBeforeABrokerIsAccepted() {
    // when
    cluster.start("", "bare").start("auth", "0");

    // then
    assertNotAccepted("0", "bare");
    cluster.start("auth", "1");
    assertNotAccepted("bare");
  }

  @Test
  void shouldRefuseAFounderWithFewerGuardsEvenIfItDecidesFirst() {
    // when
    cluster.launch("", "0").start("email", "1", "2");

    // then
    assertNotAccepted("0");
  }

  @Test
  void shouldRefuseABrokerThatRestartsWithoutAGuardUntilItHasItAgain() {
    // given
    cluster.start("auth email", BROKERS);

    // when
    cluster.launch("auth", "2");

    // then
    assertNotAccepted("2");
    cluster.pass(0).pass(RequirementPolicy.REMEMBER_MS).start("auth", "2");
    assertNotAccepted("2");
    assertContains(cluster.problem("0"), "broker 2", "skep.personalData.variables", "refused");
    cluster.start("auth email", "2");
    assertNotAccepted();
    assertEquals("", cluster.problem("0"));
  }

  @Test
  void shouldAcceptADeclaredExceptionWithoutLoweringThePolicy() {
    // given
    cluster.start("auth email", BROKERS);

    // when
    cluster.start("auth allow:masks", "2", "declared");

    // then
    assertEquals("", cluster.problem("0"));
    cluster.start("auth", "silent").start("allow:masks", "other");
    assertNotAccepted("other", "silent");
  }

  @Test
  void shouldRequireOnlyMasksOfABrokerWithoutAGateway() {
    // given
    cluster.start("auth tenants email", BROKERS);

    // when
    cluster.start("noGateway email", "1").start("noGateway", "2");

    // then
    assertNotAccepted("2");
    assertFalse(cluster.problem("0").contains("authentication"));
  }

  @Test
  void shouldStartAnUnchangedBrokerAlone() {
    // given
    cluster.start("auth", BROKERS).stop(BROKERS);

    // when
    cluster.start("auth", "1", "good").start("", "bare");

    // then
    assertNotAccepted("bare");
  }

  @Test
  void shouldTurnAGuardOnWhileOtherNodesCrash() {
    // given
    cluster.start("", BROKERS).start("", "gateway");

    // when
    cluster.stop("2").start("email", "0", "1").pass(RequirementPolicy.REMEMBER_MS).start("", "2");
    assertNotAccepted();
    cluster.stop("gateway").start("email", "2").loseDisk("1").start("email", "1");
    cluster.pass(RequirementPolicy.REMEMBER_MS - 1).start("", "gateway");

    // then
    assertNotAccepted();
    assertContains(cluster.problem("0"), "gateway 'gateway'", "runs without masks");
    cluster.start("email", "gateway").start("", "bare");
    assertNotAccepted("bare");
  }

  @Test
  void shouldRequireANewGuardOnceAStoppedGatewayIsForgotten() {
    // given
    cluster.start("", BROKERS).start("", "old").start("email", BROKERS).stop("old");

    // when
    cluster.pass(RequirementPolicy.REMEMBER_MS).start("", "old");

    // then
    assertNotAccepted("old");
  }

  @Test
  void shouldTurnAGuardOffByARollingRestartWithTheDeclaration() {
    // given
    List<String> nodes = List.of("0", "gateway", "1", "2");
    cluster.start("auth email iban", BROKERS).start("auth email iban", "gateway");

    for (String round : List.of("email allow:masks allow:authentication", "email")) {
      for (String node : nodes) {
        // when
        cluster.start(round, node);

        // then
        assertNotAccepted();
      }
    }
    assertEquals("", cluster.problem("0"));
    cluster.start("", "bare");
    assertNotAccepted("bare");
  }

  @Test
  void shouldFollowTheConfigurationOfASingleBroker() {
    // given
    var single = new RequirementCluster(1).start("auth email", "0");

    // when
    single.launch("", "0");

    // then
    assertEquals(List.of(), single.notAccepted());
    assertEquals(List.of("bare"), single.start("auth", "0").start("", "bare").notAccepted());
  }

  @Test
  void shouldFollowAWholeClusterThatRestartsWithFewerGuards() {
    // given
    cluster
        .start("auth email", BROKERS)
        .start("auth email", "gateway")
        .stop("gateway")
        .stop(BROKERS);

    // when
    cluster.start("", "0", "gateway").pass(JoinCheck.ABSENCE_MS);

    // then
    assertNotAccepted("0", "gateway");
    assertContains(cluster.problem("0"), "waits for the other brokers");
    cluster.start("", "1").start("", "2");
    assertNotAccepted();
  }

  @Test
  void shouldWaitForAMissingBrokerBeforeAMajorityDropsAGuard() {
    // given
    cluster.start("email", BROKERS).stop(BROKERS);

    // when
    cluster.start("", "0", "1").pass(JoinCheck.ABSENCE_MS - 1);

    // then
    assertNotAccepted("0", "1");
    cluster.pass(1);
    assertNotAccepted();
  }

  @Test
  void shouldKeepAGuardOfGatewaysUntilTheWholeClusterRestarts() {
    // given
    cluster.start("noGateway", BROKERS).start("auth", "gateway");

    // when
    cluster
        .start("", "gateway")
        .pass(RequirementPolicy.REMEMBER_MS)
        .pass(RequirementState.RECONSIDER_MS);

    // then
    assertNotAccepted("gateway");
    cluster.stop("gateway").stop(BROKERS).start("noGateway", BROKERS).start("", "gateway");
    assertNotAccepted();
  }

  @Test
  void shouldNotAcceptARefusedGatewayThatIsFirstToReachARestartedBroker() {
    // given
    var single =
        new RequirementCluster(1).start("noGateway", "0").start("auth", "good").start("", "bare");

    // when
    single.stop("good").start("noGateway", "0").pass(RequirementState.RECONSIDER_MS - 1);

    // then
    assertEquals(List.of("bare"), single.notAccepted());
    assertEquals(List.of(), single.pass(1).notAccepted());
  }

  @Test
  void shouldOnlyReportInAnUpgradedClusterUntilEnforcementIsOn() {
    // given
    cluster
        .upgraded()
        .start("email", "0", "1")
        .start("", "2", "gateway")
        .loseDisk("1")
        .start("email", "1");
    cluster.start("", "2", "gateway");
    assertNotAccepted();
    assertContains(
        cluster.problem("0"), "broker 2", "gateway 'gateway'", "skep.cluster.guards.enforce=true");

    // when
    cluster.start("email enforce", "0").start("email", "0");

    // then
    assertNotAccepted();
    cluster.stop("0").start("", "2", "gateway");
    assertNotAccepted("2", "gateway");
  }

  @Test
  void shouldEnforceTheGuardsThatOnlyGatewaysHad() {
    // given
    var single =
        new RequirementCluster(1)
            .upgraded()
            .start("noGateway", "0")
            .start("auth", "good")
            .start("", "bare");

    // when
    single.start("noGateway enforce", "0").start("", "bare");

    // then
    assertEquals(List.of("bare"), single.notAccepted());
  }

  @ParameterizedTest
  @CsvSource({
    "*, *Iban, true",
    "*Iban, payer*Iban, true",
    "e?ail, email, true",
    "e?ail, e*ail, false",
    "email, email*, false",
    "email, Email, false",
    "a\\*, a*, false"
  })
  void shouldCountAWiderMaskForANarrowerOne(String own, String other, boolean covers) {
    assertEquals(covers, Requirement.mask(own).covers(Requirement.mask(other)));
  }
}
