package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.operation.migration.MigrationFixture.next;
import static io.skep.domain.engine.operation.migration.MigrationFixture.old;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Listeners that are under way in a migration, and user tasks that become native ones.
class MigratedListenersTest {
  private static final Assignment NOBODY = new Assignment(null, null, null, null, null, null, null);

  private final MigrationFixture migration = new MigrationFixture();
  private final EngineFixture partition = migration.partition;

  /// Of the listeners `a b c`, the job of `b` is open when the instance is migrated.
  @ParameterizedTest
  @CsvSource({
    "a b c, b c",
    "b c, b c",
    "c, b c",
    "a c, b c",
    "x a b c, b c",
    "a b x c, b x c",
    "a renamed c, b c",
    "a b, b",
    "'', b"
  })
  void shouldAskEachListenerOnce(String inTarget, String asked) {
    for (JobKind kind :
        List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.COMPLETING_LISTENER)) {
      // given
      var run = new MigrationFixture();
      run.begin(heard(old(), kind, "a b c"), heard(next(), kind, inTarget));
      if (kind != JobKind.START_LISTENER) run.completeTask("ask");
      run.partition.work("a");

      // when
      run.migrate("ask");

      // then
      var found = new ArrayList<String>();
      while (!run.jobs().isEmpty()) {
        found.addAll(run.jobs());
        run.partition.work(run.jobs().getFirst());
      }
      assertEquals(asked, String.join(" ", found), kind::toString);
      if (kind == JobKind.START_LISTENER) run.completeTask("ask");
      run.partition.assertNothingLeft();
    }
  }

  private static ModelBuilder heard(ModelBuilder model, JobKind kind, String types) {
    model.userTask("ask", NOBODY);
    for (String type : types.split(" ", -1)) if (!type.isEmpty()) model.heardBy(kind, type);
    return model;
  }

  @ParameterizedTest
  @ValueSource(strings = {"END_LISTENER", "COMPLETING_LISTENER"})
  void shouldRefuseAnOrderThatWouldSkipAListener(JobKind kind) {
    // given
    migration.begin(heard(old(), kind, "a b"), heard(next(), kind, "b a"));
    migration.completeTask("ask");

    // then
    migration.assertRefused("puts listener 'b' before", "ask");
  }

  @ParameterizedTest
  @CsvSource({"3, ''", "4, limit"})
  void shouldNotCountListenersOfOtherEvents(int logic, String next) {
    // given
    partition.follow(logic);
    var kind = JobKind.COMPLETING_LISTENER;
    migration.begin(
        old()
            .userTask("ask", NOBODY)
            .heardBy(JobKind.ASSIGNING_LISTENER, "assign")
            .heardBy(kind, "form")
            .heardBy(kind, "limit"),
        heard(next(), kind, "form limit"));
    migration.completeTask("ask");

    // when
    migration.migrate("ask");
    partition.work("form");

    // then
    assertEquals(next, String.join("", migration.jobs()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void shouldKeepItsPlaceAmongGlobalListeners(int open) {
    // given
    global("before", false);
    global("after", true);
    global("last", true);
    var kind = JobKind.COMPLETING_LISTENER;
    migration.begin(
        old().userTask("ask", NOBODY).heardBy(JobKind.ASSIGNING_LISTENER, "x").heardBy(kind, "own"),
        heard(next(), kind, "own"));
    migration.completeTask("ask");
    List<String> order = List.of("before", "own", "after", "last");
    order.subList(0, open - 1).forEach(partition::work);

    // when
    migration.migrate("ask");

    // then
    for (String type : order.subList(open - 1, order.size())) {
      assertEquals(List.of(type), migration.jobs());
      partition.work(type);
    }
    assertFalse(partition.isRunning(migration.instance));
  }

  private void global(String id, boolean afterOthers) {
    int priority = id.equals("last") ? 10 : 50;
    var listener =
        new GlobalListener(
            id, List.of(TaskStep.COMPLETING), id, 3, afterOthers, priority, ListenerSource.API);
    partition.process(new CreateGlobalListener(listener));
  }

  @Test
  void shouldRepairAListenerWhoseTypeFails() {
    // given
    migration.begin(
        old().task("work").heardBy(JobKind.END_LISTENER, FakeExpression.failing("no")),
        next().task("work").heardBy(JobKind.END_LISTENER, "tell"));
    partition.work("work");

    // when
    migration.migrate("work");
    migration.resolve();

    // then
    partition.work("tell");
    partition.assertNothingLeft();
  }

  @Test
  void shouldMakeANativeUserTaskOfOneWithAJob() {
    // given
    var before =
        new Assignment(
            text("ada"),
            FakeExpression.texts("groups", List.of("sales")),
            null,
            text("2026-04-01T09:00:00Z"),
            null,
            null,
            new Assignment.Form(text("https://forms/1"), null));
    var after =
        new Assignment(
            text("grace"),
            FakeExpression.texts("groups", List.of("other")),
            null,
            null,
            null,
            StaticText.of("90"),
            new Assignment.Form(text("https://forms/2"), null));
    migration.begin(old().ask("ask", before), next().userTask("ask", after).task("after"));
    partition.follow(3);
    migration.assertRefused("implemented in another way", "ask");
    partition.follow(4);

    // when
    migration.migrate("ask");

    // then
    assertEquals(List.of(), migration.jobs());
    assertEquals(
        new UserTaskDetails(
            "grace",
            List.of("sales"),
            List.of(),
            "2026-04-01T09:00:00Z",
            "",
            -1,
            "https://forms/1",
            90),
        details());
    migration.migrate("ask");
    migration.completeTask("ask");
    assertEquals(List.of("after"), migration.jobs());
  }

  @Test
  void shouldTakeTheFormOfTheTargetForAnEmbeddedOne() {
    // given
    migration.begin(
        old().ask("ask", withForm("camunda-forms:bpmn:inside", null)),
        next().userTask("ask", withForm("review", Binding.LATEST)));
    migration.assertRefused("no form with id 'review'", "ask");
    partition.deploy(
        partition.file("a.form", new ProcessReader.Document(ResourceKind.FORM, "review", "")));

    // when
    migration.migrate("ask");

    // then
    var form =
        partition.state().resources().latest(ResourceKind.FORM, "review", EngineFixture.TENANT);
    assertEquals(form.key(), details().formKey());
    assertEquals(UserTaskDetails.USUAL_PRIORITY, details().priority());
  }

  @Test
  void shouldRefuseANativeUserTaskThatCannotBeMade() {
    // given
    var failing = new Assignment(FakeExpression.failing("no"), null, null, null, null, null, null);
    migration.begin(old().ask("ask", NOBODY), next().userTask("ask", failing));

    // then
    migration.assertRefused("its assignee cannot be evaluated", "ask");
    partition.fail(partition.activate(UserJobTask.JOB_TYPE), 0, 0);
    migration.assertRefused("Resolve the incident first", "ask");
  }

  private UserTaskDetails details() {
    return partition
        .state()
        .userTasks()
        .get(partition.element("ask").part(PartKind.USER_TASK))
        .details();
  }

  private static Assignment withForm(String reference, Binding binding) {
    return new Assignment(
        null, null, null, null, null, null, new Assignment.Form(text(reference), binding));
  }

  private static Expression text(String text) {
    return StaticText.string(text);
  }
}
