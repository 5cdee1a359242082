package io.skep.gateway.notification;

import static io.skep.domain.access.MaskedVariables.MASKED_MESSAGE;
import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.port.in.notification.NotificationEvent.INSTANCE_LATE;
import static io.skep.port.in.notification.NotificationEvent.NEW_INCIDENT_GROUP;
import static io.skep.port.in.notification.NotificationEvent.TASK_ASSIGNED;
import static io.skep.port.in.notification.NotificationEvent.TASK_OVERDUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.admin.notification.Notifications;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.notification.NotificationSettings;
import io.skep.port.out.FakeBrokers.Sent;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Deliveries to three real engines, of the events in a history that the test fills.
class DeliveriesTest {
  private static final long MINUTE_MS = 60_000;

  private final QueryFixture history = new QueryFixture();
  private final CommandGatewayFixture gateway = new CommandGatewayFixture();
  private final List<EngineFixture> partitions =
      List.of(new EngineFixture(1, 3), new EngineFixture(2, 3), new EngineFixture(3, 3));
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final NotificationSettings settings;
  private final Deliveries deliveries;

  /// The variable `notification` of each instance that has started.
  private final List<JsonObject> started = new ArrayList<>();

  /// Runs before each start reaches the engine.
  private Runnable beforeStart = () -> {};

  private boolean losesAnswers;
  private long lastKey;

  DeliveriesTest() {
    gateway.gateway(membership);
    gateway.brokers.onSend = () -> answer(gateway.brokers.last());
    PartitionBroadcast broadcast =
        gateway.broadcast(membership, new TopologyWatch(membership, gateway.time));
    settings =
        new NotificationSettings(
            0,
            Map.of(
                TASK_ASSIGNED, "notify",
                TASK_OVERDUE, "notify",
                INSTANCE_LATE, "notify",
                NEW_INCIDENT_GROUP, "notify"),
            Duration.ofMinutes(1),
            512 << 10,
            new MaskedVariables(List.of("*Iban")));
    var searches = new EventSearches(settings, history.queries, history.instances);
    deliveries = new Deliveries(settings, broadcast, history.queries, searches);
    EngineFixture first = partitions.getFirst();
    first.deploy(first.file("notify.bpmn", ModelBuilder.process("notify").start("start").build()));
    version("notify", "isLatestVersion", true);
  }

  private void answer(Sent sent) {
    var command = (Command) sent.command();
    if (command instanceof StartNotification) beforeStart.run();
    Answer answer = partitions.get(sent.partitionId() - 1).process(command).answer();
    if (command instanceof StartNotification start) {
      if (answer instanceof Answer.Done(long key) && key > 0)
        started.add(JsonObject.ofCanonical(start.variables().value(0)));
      if (losesAnswers) {
        sent.refuse(Reply.Reason.TIMEOUT);
        return;
      }
    }
    sent.answer(answer);
  }

  private long add(Entity entity, long key, List<Object> usual, Object... more) {
    Stream<Object> ofProcess = Stream.of("tenantId", TENANT, "processDefinitionId", "order");
    history.with(
        entity,
        key,
        Stream.of(ofProcess, usual.stream(), Stream.of(more)).flatMap(each -> each).toArray());
    return key;
  }

  private long nextKey() {
    lastKey++;
    return Routing.key(1 + (int) (lastKey % 3), lastKey);
  }

  private long version(String processId, Object... more) {
    List<Object> usual = List.of("processDefinitionId", processId, "version", 1L);
    return add(Entity.PROCESS_DEFINITION, Routing.key(1, ++lastKey), usual, more);
  }

  private long task(Object... more) {
    return add(Entity.TASK, nextKey(), List.of("state", "CREATED", "creationDate", nowMs()), more);
  }

  private long instance(Object... more) {
    List<Object> usual = List.of("state", "ACTIVE", "startDate", nowMs());
    return add(Entity.PROCESS_INSTANCE, nextKey(), usual, more);
  }

  private long incident(long key, String cause, Object... more) {
    List<Object> usual =
        List.of(
            "state", "ACTIVE",
            "creationTime", nowMs(),
            "errorCause", cause,
            "errorType", "JOB_NO_RETRIES",
            "elementId", "pay");
    return add(Entity.INCIDENT, key, usual, more);
  }

  private long nowMs() {
    return partitions.getFirst().nowMs();
  }

  private void pass(long ms) {
    for (EngineFixture each : partitions) each.setClock(each.nowMs() + ms);
  }

  /// Returns the notifications that a delivery starts a minute from now.
  private List<JsonObject> deliverLater() {
    pass(MINUTE_MS);
    started.clear();
    assertEquals("", deliveries.deliverAll());
    return List.copyOf(started);
  }

  private static String member(JsonObject object, String name) {
    byte[] value = object.value(object.indexOf(name));
    return value[0] == '"' ? Json.unquote(value) : new String(value, UTF_8);
  }

  private static List<String> items(List<JsonObject> notifications, String name) {
    return notifications.stream()
        .flatMap(each -> JsonArray.items(each.value(each.indexOf("items"))).stream())
        .map(item -> member(JsonObject.ofCanonical(item), name))
        .sorted()
        .toList();
  }

  private static List<String> keys(Long... keys) {
    return Stream.of(keys).map(Object::toString).sorted().toList();
  }

  @Test
  void shouldDeliverEachOverdueTaskOnceWhateverFailsAndHoweverTheClocksDiffer() {
    Seeds.of(3, random -> new DeliveriesTest().checkEachIsDeliveredOnce(random));
  }

  private void checkEachIsDeliveredOnce(SplittableRandom random) {
    // given
    for (EngineFixture each : partitions) each.setClock(START_MS + random.nextInt(5_000));
    var tasks = new ArrayList<Long>();

    // when
    for (int step = 0; step < 150; step++) {
      long key = nextKey();
      long createdMs = partitions.get(Routing.ofKey(key) - 1).nowMs();
      long dueMs = createdMs + random.nextInt(-3_000, 3_000);
      List<Object> usual = List.of("state", "CREATED", "creationDate", createdMs, "dueDate", dueMs);
      tasks.add(add(Entity.TASK, key, usual));
      pass(random.nextBoolean() ? 0 : random.nextInt(500));
      losesAnswers = random.nextInt(4) == 0;
      history.refusal =
          random.nextInt(6) == 0 ? new Reply.Refused(Reply.Reason.TIMEOUT, "no leader", -1) : null;
      if (random.nextInt(4) == 0) beforeStart = this::deliverAsAnotherLeader;
      if (random.nextInt(3) == 0) deliveries.deliverAll();
    }
    losesAnswers = false;
    history.refusal = null;
    pass(MINUTE_MS);
    assertEquals("", deliveries.deliverAll());

    // then
    assertEquals(keys(tasks.toArray(Long[]::new)), items(started, "userTaskKey"));
  }

  private void deliverAsAnotherLeader() {
    beforeStart = () -> {};
    pass(100);
    deliveries.deliverAll();
  }

  @Test
  void shouldDescribeAnAssignedTask() {
    long key =
        task(
            "assignee",
            "ada",
            "assignmentDate",
            nowMs(),
            "name",
            "Approve",
            "summary",
            "Acme, \"urgent\"",
            "candidateGroups",
            List.of("sales"),
            "dueDate",
            START_MS + 86_400_000,
            "priority",
            50L,
            "elementId",
            "approve",
            "processInstanceKey",
            7L);

    assertEquals(
        List.of(
            ("{'event':'TASK_ASSIGNED','tenantId':'<default>','count':1,'items':[{'userTaskKey':'%d',"
                    + "'name':'Approve','summary':'Acme, \\'urgent\\'','assignee':'ada',"
                    + "'candidateGroups':['sales'],'candidateUsers':[],'dueDate':'2026-03-03T00:00:00Z',"
                    + "'priority':50,'elementId':'approve','processDefinitionId':'order',"
                    + "'processName':null,'processInstanceKey':'7','businessId':null}]}")
                .formatted(key)
                .replace('\'', '"')),
        deliverLater().stream().map(JsonObject::toString).toList());
    assertEquals(List.of(), deliverLater());
  }

  @Test
  void shouldDeliverATaskWhoseDueDateIsMovedIntoThePastButNoneThatHasEnded() {
    // given
    long first = task("dueDate", nowMs());
    task("dueDate", nowMs(), "state", "COMPLETED");
    long moved = task("dueDate", nowMs() + 60 * MINUTE_MS);
    assertEquals(keys(first), items(deliverLater(), "userTaskKey"));

    // when
    List<Object> usual = List.of("state", "CREATED", "creationDate", START_MS);
    add(Entity.TASK, moved, usual, "dueDate", START_MS - 1, "overdueDate", nowMs());

    // then
    assertEquals(keys(moved), items(deliverLater(), "userTaskKey"));
  }

  @Test
  void shouldIgnoreWhatAListenerCanStillDeny() {
    // given
    long later = nowMs() + 60 * MINUTE_MS;
    long due = task("state", "UPDATING", "dueDate", later, "overdueDate", nowMs());
    task("state", "UPDATING", "dueDate", nowMs(), "overdueDate", later);
    task("state", "ASSIGNING", "assignee", "proposed", "assignmentDate", nowMs());

    // then
    assertEquals(keys(due), items(deliverLater(), "userTaskKey"));
  }

  @Test
  void shouldDeliverAnInstanceWhenItPassesTheTargetTimeOfItsVersion() {
    // given
    long quick = version("order", "targetTime", MINUTE_MS / 2);
    long slow = version("order", "targetTime", 2 * MINUTE_MS);
    long first = instance("processDefinitionKey", quick);
    long second = instance("processDefinitionKey", slow, "state", "SUSPENDED");
    instance("processDefinitionKey", quick, "state", "COMPLETED");
    instance("processDefinitionKey", version("order"));

    // then
    assertEquals(keys(first), items(deliverLater(), "processInstanceKey"));
    assertEquals(List.of(), deliverLater());
    List<JsonObject> third = deliverLater();
    assertEquals(keys(second), items(third, "processInstanceKey"));
    assertEquals(List.of("PT2M"), items(third, "targetTime"));
    assertEquals(List.of(), deliverLater());
  }

  @Test
  void shouldDeliverOneNotificationForAStreamOfIncidentsOfOneCause() {
    // given
    var all = new ArrayList<JsonObject>();
    var oldest = new ArrayList<Long>();

    // when
    for (int minute = 0; minute < 4; minute++) {
      for (int i = 0; i < 50; i++) {
        long key = incident(nextKey(), "SMTP #");
        if (minute == 0) oldest.add(key);
      }
      all.addAll(deliverLater());
    }
    for (long key : oldest) incident(key, "SMTP #", "state", "RESOLVED");
    all.addAll(deliverLater());

    // then
    assertEquals(List.of("SMTP #"), items(all, "errorCause"));
    incident(nextKey(), "SMTP #");
    incident(nextKey(), "Card declined");
    assertEquals(List.of("Card declined"), items(deliverLater(), "errorCause"));
  }

  @Test
  void shouldDeliverEachFaultWithAHiddenMessageOnceAndWithoutItsCause() {
    // given
    Object[] hidden = {"messageVariables", List.of("payerIban")};
    incident(nextKey(), "Card declined");
    incident(nextKey(), "DE44 is no number", hidden);
    List<JsonObject> first = deliverLater();
    assertEquals(List.of("Card declined", MASKED_MESSAGE), items(first, "errorCause"));

    // when
    incident(nextKey(), "DE44 is no number", hidden);
    incident(nextKey(), "Mail refused");
    List<JsonObject> ofSameFault = deliverLater();
    incident(nextKey(), "Card declined");
    incident(nextKey(), "DE44 is no date", hidden);
    incident(nextKey(), "DE44 is no list", hidden);
    List<JsonObject> ofOtherFaults = deliverLater();

    // then
    assertEquals(List.of("Mail refused"), items(ofSameFault, "errorCause"));
    assertEquals(List.of(MASKED_MESSAGE), items(ofOtherFaults, "errorCause"));
    assertEquals(List.of("2"), items(ofOtherFaults, "incidentCount"));
    assertTrue(items(first, "groupId").containsAll(items(ofOtherFaults, "groupId")));
    assertEquals(List.of(), deliverLater());
  }

  @Test
  void shouldCountAllOfAFloodAndListWhatFits() {
    for (int i = 0; i < 1_200; i++) task("dueDate", nowMs());
    List<JsonObject> many = deliverLater();
    for (int i = 0; i < 10; i++) task("dueDate", nowMs(), "name", "x".repeat(100_000));
    List<JsonObject> large = deliverLater();

    assertEquals(List.of("1200"), many.stream().map(each -> member(each, "count")).toList());
    assertEquals(Notification.MAX_ITEMS, items(many, "userTaskKey").size());
    assertEquals("10", member(large.getFirst(), "count"));
    assertEquals(5, items(large, "userTaskKey").size());
  }

  @Test
  void shouldMaskASummaryThatHasReadAMaskedVariable() {
    task("dueDate", nowMs(), "summary", "DE44 5001", "summaryVariables", List.of("payerIban"));
    task("dueDate", nowMs(), "summary", "Acme", "summaryVariables", List.of("supplier"));

    assertEquals(List.of("Acme", MaskedVariables.MASK), items(deliverLater(), "summary"));
  }

  @Test
  void shouldDeliverNothingAboutANotifyingProcessOrWhatItHasCalled() {
    // given
    long version = version("order", "targetTime", 1_000L);
    List<String> tags = List.of("vip", Notifications.TAG);
    for (Object[] origin :
        List.of(new Object[] {"tags", tags}, new Object[] {"processDefinitionId", "notify"})) {
      long instance = instance("processDefinitionKey", version, origin[0], origin[1]);
      task("dueDate", nowMs(), "assignmentDate", nowMs(), origin[0], origin[1]);
      incident(instance + 1_000, "SMTP #", "processInstanceKey", instance, origin[0], origin[1]);
    }

    // then
    assertEquals(List.of(), deliverLater());
  }

  @Test
  void shouldKeepTenantsApartAndNotLetOneDelayAnother() {
    // given: the history says that the tenant `a` has the process, but the engine cannot start it
    version("notify", "isLatestVersion", true, "tenantId", "a");
    task("dueDate", nowMs(), "tenantId", "a");
    task("dueDate", nowMs(), "tenantId", "b");
    long own = task("dueDate", nowMs());
    pass(MINUTE_MS);

    // when
    String problem = deliveries.deliverAll();

    // then
    assertEquals(keys(own), items(started, "userTaskKey"));
    assertTrue(problem.contains("TASK_OVERDUE in tenant 'a'"), problem);
    assertFalse(problem.contains("Exception"), problem);
  }

  @Test
  void shouldSayThatTheProcessIsMissingAndDeliverOnceItIsDeployed() {
    // given
    history.history.clear();
    long key = task("dueDate", nowMs());
    pass(MINUTE_MS);

    // when
    String problem = deliveries.deliverAll();
    version("notify", "isLatestVersion", true);

    // then
    assertTrue(problem.contains("wait for the process 'notify'"), problem);
    assertEquals(keys(key), items(deliverLater(), "userTaskKey"));
  }

  @Test
  void shouldDeliverOnlyOnTheLeaderOfPartitionOne() {
    // given
    var time = new SimulatedTime();
    OperatorLog log = new WarningLog(new ArrayList<>());
    var notifier =
        new NotifierUseCase(settings, () -> deliveries, membership, new Inline(time), log);
    long key = task("dueDate", nowMs());
    pass(MINUTE_MS);
    notifier.start();

    // when
    membership.lead(1, 1);
    time.pass(MINUTE_MS);
    assertEquals(List.of(), started);
    membership.lead(1, 0);
    time.pass(MINUTE_MS);

    // then
    assertEquals(keys(key), items(started, "userTaskKey"));
    assertEquals("", notifier.problem());
  }

  /// Runs blocking tasks on the test's thread.
  private record Inline(SimulatedTime time) implements Scheduler {
    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
      return time.schedule(delayMs, task);
    }

    @Override
    public void runBlocking(String name, Runnable task) {
      task.run();
    }
  }

  private record WarningLog(List<String> warnings) implements OperatorLog {
    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
      warnings.add(message);
    }

    @Override
    public void error(String message, Throwable cause) {
      throw new AssertionError(message, cause);
    }
  }

  @Test
  void shouldContinueAfterTheTimeOfThePartitionsIsReset() {
    // given
    long yearMs = 365 * 1_440 * MINUTE_MS;
    pass(yearMs);
    task("dueDate", nowMs());
    deliverLater();

    // when
    pass(-yearMs);
    for (EngineFixture each : partitions) each.process(new ResetTime());
    assertEquals(List.of(), deliverLater());
    long key = task("dueDate", nowMs());

    // then
    assertEquals(keys(key), items(deliverLater(), "userTaskKey"));
  }
}
