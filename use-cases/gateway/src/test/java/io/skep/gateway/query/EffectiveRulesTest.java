package io.skep.gateway.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.TenantScope;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EffectiveRulesTest {
  private final QueryFixture fixture = new QueryFixture();

  @ParameterizedTest
  @EnumSource(names = {"PROCESS_DEFINITION", "DECISION_DEFINITION", "DECISION_REQUIREMENTS"})
  void shouldShowAndFilterByTheOriginIfAVersionHasStoredNoRules(Entity entity) {
    // given
    var rules = VersionRules.field(entity);
    fixture.origin = new UpgradeOrigin(ModelRules.RELEASE_0_4);
    fixture.with(entity, 1).with(entity, 2, rules, "0.4").with(entity, 3, rules, "0.6");

    // then
    assertEquals(List.of("1 0.4", "2 0.4", "3 0.6"), find(entity, Condition.ALWAYS));
    assertEquals(List.of("1 0.4", "2 0.4"), find(entity, rules.equalTo("0.4")));
    assertEquals(List.of("3 0.6"), find(entity, rules.equalTo("0.6")));
    assertEquals(List.of("3 0.6"), find(entity, rules.compare(Operator.NOT_EQUAL, "0.4")));
    assertEquals(List.of("1 0.4", "2 0.4"), find(entity, rules.compare(Operator.NOT_EQUAL, "0.6")));
    assertEquals(List.of(), find(entity, rules.exists(false)));
  }

  @Test
  void shouldGiveRulesOnlyToTheFilesOfProcessesAndDecisions() {
    // given
    fixture.origin = new UpgradeOrigin(ModelRules.RELEASE_0_4);
    long key = 0;
    for (String kind : List.of("PROCESS", "DECISIONS", "FORM", "OTHER"))
      fixture.with(Entity.DEPLOYED_FILE, ++key, DeployedFileFields.KIND, kind);

    // when
    var found = fixture.queries.all(TenantScope.OFF, Entity.DEPLOYED_FILE, Condition.ALWAYS, false);

    // then
    assertEquals(
        Arrays.asList("0.4", "0.4", null, null),
        found.toCompletableFuture().join().stream().map(DeployedFileFields.RULES::of).toList());
  }

  private List<String> find(Entity entity, Condition filter) {
    var found = fixture.queries.all(TenantScope.OFF, entity, filter, false);
    return found.toCompletableFuture().join().stream()
        .map(hit -> hit.id() + " " + VersionRules.of(entity, hit).release())
        .toList();
  }
}
