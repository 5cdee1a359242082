package io.skep.adapter.rest.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.command.FakeEngine;
import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.Effect.Action;
import io.skep.domain.engine.operation.dryrun.Effect.Subject;
import io.skep.domain.engine.operation.dryrun.InstanceFate;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

class DryRunsTest {
  private final FakeEngine engine = new FakeEngine();

  @Test
  void shouldReturnTheEffectsOfAMigration() {
    // given
    var moved = new Effect(Subject.ELEMENT, Action.MIGRATED, 6, 5, "b", "a", "USER_TASK", "", 0);
    var incident = new Effect(Subject.INCIDENT, Action.CREATED, 0, 5, "b", "", "UNKNOWN", "no", 0);
    engine.reply =
        new Reply.Answered(
            new ChangeTried(5, InstanceFate.ACTIVE, List.of(moved, incident), 0, 1, false));

    // when
    String answer =
        engine.call(
            "POST /v2/process-instances/5/migration/dry-run",
            """
            {"targetProcessDefinitionKey":"9","operationReference":3,
             "mappingInstructions":[{"sourceElementId":"a","targetElementId":"b"}]}
            """);

    // then
    assertEquals(
        new DryRun(new MigrateProcessInstance(5, 9, List.of(new Mapping("a", "b")))),
        engine.command());
    assertEquals(
        """
        200 {"processInstanceKey":"5","resultingState":"ACTIVE","newIncidents":1,"hasMoreSteps":false,\
        "omittedEffects":0,"effects":[{"subject":"ELEMENT","action":"MIGRATED","key":"6",\
        "processInstanceKey":"5","elementId":"b","elementType":"USER_TASK","sourceElementId":"a"},\
        {"subject":"INCIDENT","action":"CREATED","key":null,"processInstanceKey":"5","elementId":"b",\
        "errorType":"UNKNOWN","errorMessage":"no"}],"outdatedJobs":[]}\
        """,
        answer);
  }

  @Test
  void shouldRefuseAModificationAsTheCallItselfWould() {
    // given
    engine.reply = new Reply.Answered(new Rejection(Reason.INVALID_STATE, "it is suspended"));

    // when
    String answer =
        engine.call(
            "POST /v2/process-instances/5/modification/dry-run",
            "{\"terminateInstructions\":[{\"elementInstanceKey\":\"6\"}]}");

    // then
    assertEquals(
        new DryRun(new ModifyProcessInstance(5, List.of(), List.of(6L))), engine.command());
    assertTrue(answer.startsWith("409") && answer.contains("it is suspended"), answer);
  }
}
