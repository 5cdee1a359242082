package io.skep.gateway.query;

import static io.skep.domain.access.PermissionType.READ_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.cluster.Routing;
import io.skep.domain.search.Changes;
import io.skep.domain.search.Changes.Change;
import io.skep.domain.view.Entity;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadableChangesTest {
  private static final long ORDER = Routing.key(1, 1);
  private static final long LOAN = Routing.key(2, 1);
  private static final String ANYTHING = "anything";

  private final SimulatedTime time = new SimulatedTime();
  private final List<String> told = new ArrayList<>();
  private final QueryFixture cluster =
      new QueryFixture()
          .with(Entity.PROCESS_INSTANCE, ORDER, "processDefinitionId", "order")
          .with(Entity.PROCESS_INSTANCE, LOAN, "processDefinitionId", "loan")
          .with(Entity.USER_TASK, ORDER + 1, "processInstanceKey", ORDER, "assignee", "bob")
          .with(Entity.USER_TASK, LOAN + 1, "processInstanceKey", LOAN, "assignee", "ada");

  private ReadableChanges of(Grants.Builder grants) {
    TenantScope scope = TenantScope.OFF.granting(grants.build("ada", List.of()));
    return new ReadableChanges(cluster.queries, time, scope, this::note);
  }

  private void note(Changes changes) {
    if (!changes.isWhole()) told.add(ANYTHING);
    for (Change change : changes.changes())
      for (String entity : change.entities()) told.add(change.processInstanceKey() + " " + entity);
  }

  private static Grants.Builder on(PermissionType permission, String id) {
    return new Grants.Builder().on(new Permit(PROCESS_DEFINITION, permission), id);
  }

  private static Changes everywhere() {
    List<String> inInstances = List.of("jobs", "user-tasks", "decision-instances", "of-tomorrow");
    return new Changes(
        9,
        true,
        List.of(
            new Change(ORDER, "a", inInstances),
            new Change(LOAN, "a", inInstances),
            new Change(0, "a", List.of("process-definitions", "batch-operations"))));
  }

  @Test
  void shouldReportChangesOfInstancesOfPermittedProcesses() {
    // when
    of(on(READ_PROCESS_INSTANCE, "order")).accept(everywhere());

    // then
    assertEquals(List.of(ORDER + " jobs"), told);
  }

  @Test
  void shouldReportTaskChangesToAnAssigneeOfATaskInTheInstance() {
    // when
    of(new Grants.Builder().onTasks(PermissionType.READ, TaskProperty.ASSIGNEE))
        .accept(everywhere());

    // then
    assertEquals(List.of(LOAN + " user-tasks"), told);
  }

  @Test
  void shouldReportDeploymentsOnlyToCallersThatMayReadAllProcesses() {
    // when
    of(on(READ_PROCESS_DEFINITION, "order")).accept(everywhere());
    of(on(READ_PROCESS_DEFINITION, "*")).accept(everywhere());

    // then
    assertEquals(List.of("0 process-definitions"), told);
  }

  @Test
  void shouldGatherWhatComesDuringThePause() {
    // given
    ReadableChanges changes = of(on(READ_PROCESS_INSTANCE, "order"));

    // when
    for (int i = 0; i < 5; i++) changes.accept(everywhere());
    int atOnce = told.size();
    time.pass(10 * ReadableChanges.PAUSE_MS);

    // then
    assertEquals(List.of(1, 2), List.of(atOnce, told.size()));
  }

  @Test
  void shouldNameNothingIfTheHistoryDoesNotAnswer() {
    // given
    cluster.refusal = new Reply.Refused(Reply.Reason.UNREACHABLE, "away", -1);

    // when
    of(on(READ_PROCESS_INSTANCE, "order")).accept(everywhere());

    // then
    assertEquals(List.of(ANYTHING), told);
  }

  @Test
  void shouldNameNothingIfTooMuchWaits() {
    // given
    List<Change> many =
        LongStream.rangeClosed(0, ReadableChanges.MOST_WAITING)
            .mapToObj(number -> new Change(ORDER + number, "a", List.of("jobs")))
            .toList();

    // when
    of(on(READ_PROCESS_INSTANCE, "order")).accept(new Changes(9, true, many));

    // then
    assertEquals(List.of(ANYTHING), told);
  }
}
