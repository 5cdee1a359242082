package io.skep.domain.engine.admin.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.directory.DirectoryCommand.ConfigureGroupNames;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.usertask.GroupNames;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Candidate groups that a model gives by name.
class GroupNamingTest {
  private static final Group SALES = new Group(0, "sales-1", "Sales Team", "");

  private final Partitions partitions = new Partitions(2);
  private final EngineFixture first = partitions.get(1);
  private final EngineFixture second = partitions.get(2);

  private void run(Command command) {
    first.process(command);
    partitions.settle();
  }

  private void create(String id, String name) {
    run(new CreateIdentity(new Group(0, id, name, "")));
  }

  /// The candidate groups of a new task on the partition that does not have the directory.
  private List<String> candidatesFor(String... named) {
    var groups = FakeExpression.texts("groups", List.of(named));
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("ask", new Assignment(null, groups, null, null, null, null, null))
            .end("end"));
    long instance = second.create("order");
    long task = second.element("ask").part(PartKind.USER_TASK);
    List<String> found = second.state().userTasks().get(task).details().candidateGroups();
    second.cancel(instance);
    return found;
  }

  private static List<String> resolved(EngineFixture partition, String... candidates) {
    return partition.state().settings().get(GroupNames.SETTING).resolve(List.of(candidates));
  }

  @Test
  void shouldGiveANewTaskTheIdOfANamedGroupOnce() {
    run(new CreateIdentity(SALES));

    assertEquals(List.of("sales-1", "other"), candidatesFor("Sales Team", "other", "sales-1"));
  }

  @Test
  void shouldAnswerWhenAllPartitionsKnowTheName() {
    assertNull(first.process(new CreateIdentity(SALES)).answer());
    assertEquals(List.of(), first.replies());

    partitions.settle();

    assertEquals(1, first.replies().size());
  }

  @Test
  void shouldPreferAnIdToAName() {
    create("a", "sales");
    assertEquals(List.of("a"), resolved(second, "sales"));

    create("sales", "Sales");

    assertEquals(List.of("sales"), resolved(second, "sales"));
  }

  @Test
  void shouldResolveASharedNameToNeitherGroup() {
    create("north", "Sales");
    create("south", "Sales");
    assertEquals(List.of("Sales"), resolved(second, "Sales"));

    run(new DeleteIdentity(IdentityType.GROUP, "north"));

    assertEquals(List.of("south"), resolved(second, "Sales"));
  }

  @Test
  void shouldFollowARenaming() {
    run(new CreateIdentity(SALES));

    run(new UpdateIdentity(new Group(0, "sales-1", "Field Sales", "")));

    assertEquals(List.of("Sales Team", "sales-1"), resolved(second, "Sales Team", "Field Sales"));
  }

  @Test
  void shouldResolveNothingWhileItIsOff() {
    run(new ConfigureGroupNames(false));
    run(new CreateIdentity(SALES));
    assertEquals(List.of("Sales Team"), resolved(second, "Sales Team"));
    assertFalse(GroupNaming.isOutdated(false, first.state()));

    run(new ConfigureGroupNames(true));

    assertEquals(List.of("sales-1"), resolved(second, "Sales Team"));
  }

  @Test
  void shouldCatchUpOnGroupsOfAnEarlierRelease() {
    first.follow(Replayed.UNRESOLVED_GROUP_NAMES.replacedInLogic() - 1);
    run(new CreateIdentity(SALES));
    assertEquals(List.of("Sales Team"), resolved(second, "Sales Team"));
    assertTrue(GroupNaming.isOutdated(true, first.state()));

    first.follow(Engine.LOGIC_VERSION);
    run(new ConfigureGroupNames(true));

    assertEquals(List.of("sales-1"), resolved(second, "Sales Team"));
    assertFalse(GroupNaming.isOutdated(true, first.state()));
  }

  @Test
  void shouldKeepOnlyConfiguredGroupsThroughAPurge() {
    run(new InitializeDirectory(new DirectoryContent(List.of(SALES), List.of(), List.of())));
    create("legal-1", "Legal");

    for (EngineFixture partition : List.of(first, second)) {
      partition.process(new PurgePartition(List.of()));

      assertEquals(List.of("sales-1", "Legal"), resolved(partition, "Sales Team", "Legal"));
      assertTrue(partition.state().isEmpty());
    }
    assertFalse(GroupNaming.isOutdated(true, first.state()));
  }

  @Test
  void shouldResolveTheOldestGroupsIfThereAreTooMany() {
    String padding = "x".repeat(200);
    var groups =
        IntStream.range(0, 2_000)
            .<Identity>mapToObj(i -> new Group(0, "g" + i, i + padding, ""))
            .toList();

    run(new InitializeDirectory(new DirectoryContent(groups, List.of(), List.of())));

    assertEquals(List.of("g0", 1_999 + padding), resolved(second, 0 + padding, 1_999 + padding));
  }
}
