package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Slots;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.admin.recovery.RepairWork;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.admin.slot.SlotWork;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.AcknowledgeMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.slot.SlotTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Several partitions with mail between them, which goes out when a test says so.
public final class Partitions {
  private final List<EngineFixture> partitions = new ArrayList<>();
  private final EngineFixture.Shared shared;
  private final int first;

  /// What the leader of each partition knows of a slot move.
  private final Map<EngineFixture, SlotWork> slotWork = new HashMap<>();

  public Partitions(int count) {
    this(count, new Fingerprints());
  }

  /// @param fingerprints by which indexes know texts
  Partitions(int count, Fingerprints fingerprints) {
    this(count, new EngineFixture.Shared(fingerprints));
  }

  /// Partitions whose turns are not checked, for tests that compare very many runs.
  public static Partitions unchecked(int count) {
    return new Partitions(count, new EngineFixture.Shared(new Fingerprints(), false));
  }

  private Partitions(int count, EngineFixture.Shared shared) {
    this.shared = shared;
    first = count;
    for (int id = 1; id <= count; id++) partitions.add(new EngineFixture(id, count, shared));
  }

  /// Makes one more, of which the others know nothing.
  public EngineFixture add() {
    partitions.add(new EngineFixture(count() + 1, first, shared));
    return partitions.getLast();
  }

  public void removeLast() {
    partitions.removeLast();
  }

  public int count() {
    return partitions.size();
  }

  /// How many there were at first.
  public int initialCount() {
    return first;
  }

  public EngineFixture get(int partitionId) {
    return partitions.get(partitionId - 1);
  }

  public EngineFixture ofKey(long key) {
    return get(Routing.ofKey(key));
  }

  /// The owner of its slot, as partition 1 knows it.
  public EngineFixture ofCorrelationKey(String correlationKey) {
    var slots = new Slots(first);
    return get(SlotTable.of(get(1).engine().state()).owner(slots.of(correlationKey), slots));
  }

  /// Adds a partition as a cluster change does. It has no slots yet.
  public EngineFixture activate() {
    EngineFixture added = add();
    get(1).process(new ScaleCommand.SetPartitionCount(count()));
    long key = 0;
    do {
      var share = new ScaleCommand.ShareDefinitions(count(), key);
      key = assertInstanceOf(Answer.Done.class, get(1).process(share).answer()).key();
    } while (key != 0);
    for (int id = 2; id <= count(); id++) deliver(1, id, Integer.MAX_VALUE);
    return added;
  }

  /// Removes the last partition as a cluster change does. It must have no slots and no instances.
  public void retireLast() {
    var retire = new ScaleCommand.RetirePartition();
    for (int tries = 0; !(get(count()).process(retire).answer() instanceof Answer.Done); tries++) {
      assertTrue(tries < 5, "the partition does not retire");
      settle();
    }
    removeLast();
    get(1).process(new ScaleCommand.SetPartitionCount(count()));
    settle();
  }

  /// Spreads the slots over some partitions.
  public void moveSlots(int partitionCount) {
    get(1).process(new SlotCommand.MoveSlots(partitionCount));
    settle();
    assertEquals(new SlotTable(partitionCount, null), SlotTable.of(get(1).state()));
  }

  /// The next command of a partition's leader for a slot move, which the caller must run; or
  /// `null`.
  public Command nextSlotWork(int partitionId) {
    EngineFixture partition = get(partitionId);
    if (!RecoveryMark.of(partition.engine().state()).isDone()) return null;
    return slotWork.computeIfAbsent(partition, _ -> new SlotWork(6, 3)).next(partition.engine());
  }

  /// Runs that command, and returns whether there was one.
  public boolean workOnSlots(int partitionId) {
    Command next = nextSlotWork(partitionId);
    if (next != null) assertInstanceOf(Answer.Done.class, get(partitionId).process(next).answer());
    return next != null;
  }

  /// Runs the next command of a partition's leader after a forced recovery, if there is one.
  public boolean repair(int partitionId) {
    Command next = new RepairWork().next(get(partitionId).engine().state());
    if (next != null) assertInstanceOf(Answer.Done.class, get(partitionId).process(next).answer());
    return next != null;
  }

  /// Replaces a partition by one that has run only its first commands.
  ///
  /// @param count see [EngineFixture#commandCount]
  public void loseLogAfter(int partitionId, int count) {
    shared.messages().forget(partitionId);
    var survivor = new EngineFixture(partitionId, first, shared);
    survivor.replay(get(partitionId), count);
    partitions.set(partitionId - 1, survivor);
  }

  /// Has a partition's leader forget what only it knows of a slot move.
  public void changeLeader(int partitionId) {
    slotWork.remove(get(partitionId));
  }

  /// A correlation key that belongs to a partition.
  public String correlationKeyOf(int partitionId) {
    for (int i = 0; ; i++) if (ofCorrelationKey("key" + i) == get(partitionId)) return "key" + i;
  }

  /// Deploys a model and brings it to all partitions.
  ///
  /// @return the process definition key
  public long deploy(ModelBuilder model) {
    ProcessModel built = model.build(shared.faults());
    Resource file = get(1).file(built.bpmnProcessId() + ".bpmn", built);
    get(1).process(new DeployResources(List.of(file), EngineFixture.TENANT));
    settle();
    return get(1).state().processes().latest(built.bpmnProcessId(), EngineFixture.TENANT).key();
  }

  public Answer publish(String name, String correlationKey, String variables) {
    return ofCorrelationKey(correlationKey).publish(name, correlationKey, variables);
  }

  public Answer publish(String name, String correlationKey, String variables, Duration timeToLive) {
    return ofCorrelationKey(correlationKey).publish(name, correlationKey, variables, timeToLive);
  }

  /// Brings all mail, and what it causes, until there is none.
  public void settle() {
    boolean busy = true;
    while (busy) {
      busy = false;
      for (EngineFixture partition : partitions) busy |= partition.settle() > 0;
      for (int id = 1; id <= count(); id++) busy |= repair(id) || workOnSlots(id);
      for (int from = 1; from <= count(); from++)
        for (int to = 1; to <= count(); to++) busy |= deliver(from, to, Integer.MAX_VALUE);
    }
  }

  /// Brings some of the mail from one partition to another, and the acknowledgement back.
  ///
  /// @param limit how many at most
  /// @return whether there was any
  public boolean deliver(int from, int to, int limit) {
    long upToNumber = bring(from, to, limit);
    if (upToNumber < 0) return false;
    get(from).process(new AcknowledgeMessages(to, upToNumber));
    return true;
  }

  /// Brings mail whose acknowledgement is lost, so that it will come again.
  ///
  /// @return the number up to which it was received, -1 if there was none
  public long bring(int from, int to, int limit) {
    Mailbox mailbox = get(from).state().mailboxes().get(to);
    int count = Math.min(limit, mailbox.unacknowledgedCount());
    if (count == 0) return -1;
    var messages = new ArrayList<Command>();
    for (int i = 0; i < count; i++) messages.add(mailbox.unacknowledged(i));
    Answer answer =
        get(to)
            .process(new ReceiveMessages(from, mailbox.firstUnacknowledged(), messages))
            .answer();
    return assertInstanceOf(Answer.MessagesReceived.class, answer).upToNumber();
  }

  /// Each side of a subscription has its other side. Only when there is no mail on its way.
  public void assertSubscriptionsMatch() {
    int others = 0;
    for (EngineFixture partition : partitions) {
      others += partition.state().messageSubscriptions().size();
      State state = partition.state();
      for (long key : state.elements().sortedKeys()) {
        ElementInstance instance = state.elements().get(key);
        for (long subscriptionKey : instance.parts(PartKind.MESSAGE_SUBSCRIPTION)) {
          var start = state.processSubscriptions().get(subscriptionKey).start();
          State there = ofCorrelationKey(start.correlationKey()).state();
          // An incident may hold up an element that ends. It refuses messages, and after the first
          // the other partition forgets it.
          boolean isKnown = there.messageSubscriptions().get(subscriptionKey) != null;
          boolean isHeldUp =
              instance.state() == ElementState.COMPLETING && instance.part(PartKind.INCIDENT) != 0;
          if (!isKnown && isHeldUp) continue;
          assertNotNull(
              there.messageSubscriptions().get(subscriptionKey),
              "a subscription that the other partition does not know");
          others--;
        }
      }
    }
    assertEquals(0, others, "subscriptions of nobody");
  }

  int messagesTaken() {
    return shared.messages().count();
  }

  boolean isLossless() {
    return partitions.stream().allMatch(EngineFixture::isLossless);
  }

  public void assertNothingLeft() {
    for (EngineFixture partition : partitions) partition.assertNothingLeft();
  }
}
