package io.skep.gateway.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.Routing;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceStatistics.Definition;
import io.skep.port.in.query.LateWork;
import io.skep.port.in.query.LateWork.LateInstances;
import io.skep.port.in.query.LateWork.OverdueTasks;
import io.skep.port.out.SimulatedTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LateWorkTest {
  private static final TenantScope OF_A = new TenantScope(true, List.of("a"));

  private final QueryFixture cluster = new QueryFixture();
  private final SimulatedTime time = new SimulatedTime();
  private final LateWork late = new LateWorkUseCase(cluster.queries, time);
  private long lastKey;

  private long add(Entity entity, String tenantId, Object... more) {
    lastKey++;
    long key = Routing.key(entity.isEverywhere() ? 1 : 1 + (int) (lastKey % 3), lastKey);
    Stream<Object> usual = Stream.of("tenantId", tenantId, "processDefinitionId", "order");
    cluster.with(entity, key, Stream.concat(usual, Stream.of(more)).toArray());
    return key;
  }

  private void instance(String tenantId, long version, String state, long ageMs) {
    add(
        Entity.PROCESS_INSTANCE,
        tenantId,
        "processDefinitionKey",
        version,
        "state",
        state,
        "startDate",
        time.nowMs() - ageMs);
  }

  @Test
  void shouldCountTheOpenTasksOfTheCallersTenantsThatArePastTheirDueDates() {
    long nowMs = time.nowMs();
    add(Entity.TASK, "a", "state", "CREATED", "dueDate", nowMs - 1);
    add(Entity.TASK, "a", "state", "ASSIGNING", "dueDate", nowMs - 1);
    add(Entity.TASK, "a", "state", "CREATED", "dueDate", nowMs);
    add(Entity.TASK, "a", "state", "COMPLETED", "dueDate", nowMs - 1);
    add(Entity.TASK, "a", "state", "CREATED");
    add(Entity.TASK, "b", "state", "CREATED", "dueDate", nowMs - 1);

    assertEquals(
        List.of(new OverdueTasks("a", "order", 2)),
        late.overdueTasks(OF_A).toCompletableFuture().join());
  }

  @Test
  void shouldCountTheRunningInstancesThatHaveTakenLongerThanTheirOwnVersionAllows() {
    // given
    long quick = add(Entity.PROCESS_DEFINITION, "a", "version", 1L, "targetTime", 100L);
    long slow = add(Entity.PROCESS_DEFINITION, "a", "version", 2L, "targetTime", 500L);
    instance("a", quick, "ACTIVE", 101);
    instance("a", quick, "SUSPENDED", 101);
    instance("a", quick, "ACTIVE", 100);
    instance("a", quick, "COMPLETED", 101);
    instance("a", slow, "ACTIVE", 101);
    instance("a", add(Entity.PROCESS_DEFINITION, "a", "version", 3L), "ACTIVE", 900);
    instance("b", add(Entity.PROCESS_DEFINITION, "b", "targetTime", 100L), "ACTIVE", 101);

    // when
    var found = late.lateInstances(OF_A, Condition.ALWAYS).toCompletableFuture().join();

    // then
    var version = new Definition("order", "a", 1L, quick, null);
    assertEquals(List.of(new LateInstances(version, 100, 2)), found);
  }
}
