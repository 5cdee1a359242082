package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a worker gets with [ActivatedJob#FETCH_RULES].
class JobRulesTest {
  private final EngineFixture partition = new EngineFixture();

  private void deploy(String id) {
    partition.deploy(ModelBuilder.process(id).start("start").task("pay").end("end"));
  }

  private ActivatedJob jobOf(String id) {
    partition.create(id, "{\"a\":1,\"b\":2}");
    return partition.activate("pay", 1, "a", ActivatedJob.FETCH_RULES).getFirst();
  }

  @ParameterizedTest
  @CsvSource({"16, RELEASE_0_4", "17, RELEASE_0_5"})
  void shouldHaveTheRulesOfItsVersionDuringAndAfterAnUpgrade(int logicVersion, ModelRules rules) {
    // given
    partition.follow(logicVersion);
    deploy("former");
    assertEquals(rules, jobOf("former").rules());

    // when
    partition.follow(Engine.LOGIC_VERSION);
    deploy("current");

    // then
    assertEquals(rules, jobOf("former").rules());
    assertEquals(ModelRules.CURRENT, jobOf("current").rules());
  }

  @Test
  void shouldSayWhetherTheTypeHasARetryPolicy() {
    // given
    deploy("order");
    assertFalse(jobOf("order").typeHasRetryPolicy());

    // when
    RetryPolicy policy = RetryPolicy.parse("PT1S", "", "", "", List.of());
    partition.process(new SetRetryPolicy(TENANT, "pay", policy));
    ActivatedJob job = jobOf("order");

    // then
    assertTrue(job.typeHasRetryPolicy());
    assertEquals(job, job.withSecrets(job.variables(), List.of()));
  }

  /// Gateways up to 0.5 cannot read the rules, and older replicas must fill an answer alike.
  @Test
  void shouldAddNothingUnlessAskedAndTakeNoRoom() {
    deploy("order");
    ActivatedJob asked = jobOf("order");
    partition.create("order", "{\"a\":1,\"b\":2}");

    ActivatedJob plain = partition.activate("pay", 1, "a").getFirst();

    assertNull(plain.extras());
    assertEquals(plain.variables(), asked.variables());
    assertEquals(plain.answerBytes(), asked.answerBytes());
  }
}
