package io.skep.domain.view.field;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.value.JobState;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TypedFieldTest {
  private static final ConditionCheck CHECK = new ConditionCheck(_ -> List.of());

  private static Hit failedJob() {
    var values = new Object[Entity.JOB.fields().size()];
    values[JobFields.STATE.index()] = "FAILED";
    values[JobFields.RETRIES.index()] = 2L;
    return new Hit(1, Arrays.asList(values));
  }

  @Test
  void shouldReadValuesInTheirTypes() {
    assertEquals(JobState.FAILED, JobFields.STATE.of(failedJob()));
    assertEquals(2L, JobFields.RETRIES.of(failedJob()));
    assertNull(JobFields.KIND.of(failedJob()));
  }

  @Test
  void shouldCompareWithTypedValues() {
    Hit job = failedJob();

    assertTrue(CHECK.holds(JobFields.STATE.equalTo(JobState.FAILED), job));
    assertFalse(CHECK.holds(JobFields.STATE.in(List.of(JobState.CREATED, JobState.CANCELED)), job));
    assertTrue(CHECK.holds(JobFields.RETRIES.compare(Operator.GREATER, 1L), job));
    assertTrue(CHECK.holds(JobFields.WORKER.exists(false), job));
  }

  @Test
  void shouldDistinguishFieldsWithTheSameName() {
    assertTrue(Entity.JOB.has(JobFields.TENANT_ID));
    assertFalse(Entity.INCIDENT.has(JobFields.TENANT_ID));
    assertEquals(JobFields.TENANT_ID, Entity.JOB.tenantField());
    assertNull(Entity.BATCH_OPERATION.tenantField());
  }

  private enum WithGap implements Choice {
    FIRST,
    SECOND;

    @Override
    public int number() {
      return this == FIRST ? 0 : 2;
    }
  }

  @Test
  void shouldRefuseNumbersWithGaps() {
    assertThrows(
        IllegalArgumentException.class, () -> new FieldList().choice("state", WithGap.class));
  }
}
