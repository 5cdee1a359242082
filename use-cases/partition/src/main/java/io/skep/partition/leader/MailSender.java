package io.skep.partition.leader;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.MailboxTable;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.AcknowledgeMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.SplitMessage;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.time.Backoff;
import io.skep.partition.log.Effect;
import io.skep.port.in.LeaderCalls;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Brings the messages of a partition that this broker leads to the other partitions, again and
/// again until they are acknowledged. One delivery to each partition is on its way at a time.
public final class MailSender implements LeaderDuty {
  private static final int MAX_MESSAGES = 64;

  /// A piece, or a delivery of more than one message, is no larger. See [#maxBytes].
  private static final int MAX_BYTES = 1 << 20;

  /// With so many messages waiting for one partition no new work should be taken: messages stay in
  /// memory, and what is there makes enough of them.
  public static final int FULL = 20_000;

  private static final long TIMEOUT_MS = 5_000;
  private static final Backoff BACKOFF = new Backoff(50, 2_000);

  private final int partitionId;
  private final LogCodec codec;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final Provider<LeaderCalls> leaderCalls;
  private final OperatorLog operatorLog;
  private final DueTrigger.Proposer proposer;
  private final IntSupplier maxEntryBytes;

  /// By partition. Replaced by the partition's thread.
  private volatile Delivery[] deliveries = {};

  private final WaitingInstances waiting = new WaitingInstances();

  private volatile boolean awake;
  private volatile int lead;
  private volatile boolean stopped = true;

  /// A partition that more messages wait for than should, 0 if there is none.
  private volatile int fullFor;

  /// What is on its way to a partition: touched by one thread at a time, since each step leads to
  /// the next.
  private static final class Delivery {
    final MailAge age = new MailAge();
    boolean busy;
    boolean complained;
    long retryMs = BACKOFF.firstMs();

    /// The last backup that the other partition is known to have marked.
    long backupId;
  }

  /// Messages on their way to a partition.
  ///
  /// @param backupId the last backup that the sender has marked
  /// @param sinceLead whose they are: a later lead delivers anew
  /// @param split the first message if it travels in pieces, else `null`
  /// @param offset how many bytes of that message have arrived
  private record Parcel(
      int partition,
      Delivery delivery,
      ReceiveMessages messages,
      long backupId,
      int sinceLead,
      @Nullable SplitMessage split,
      int offset) {
    Parcel inPieces(SplitMessage message, int from) {
      return new Parcel(partition, delivery, messages, backupId, sinceLead, message, from);
    }
  }

  public MailSender(
      int partitionId,
      LogCodec codec,
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<LeaderCalls> leaderCalls,
      OperatorLog operatorLog,
      DueTrigger.Proposer proposer,
      IntSupplier maxEntryBytes) {
    this.partitionId = partitionId;
    this.codec = codec;
    this.clock = clock;
    this.scheduler = scheduler;
    this.membership = membership;
    this.leaderCalls = leaderCalls;
    this.operatorLog = operatorLog;
    this.proposer = proposer;
    this.maxEntryBytes = maxEntryBytes;
  }

  /// Begins anew: as leader, or with another number of partitions.
  void reset(int partitionCount) {
    lead++;
    var fresh = new Delivery[partitionCount + 1];
    for (int i = 1; i < fresh.length; i++) fresh[i] = new Delivery();
    deliveries = fresh;
    waiting.clear();
    stopped = false;
    awake = true;
  }

  @Override
  public void stop() {
    stopped = true;
  }

  /// There are new messages. To be followed by [#send].
  public void wake() {
    awake = true;
  }

  /// A partition that many messages wait for already, because it has no leader or is too slow.
  ///
  /// @return 0 if there is none
  public int fullFor() {
    return fullFor;
  }

  /// The oldest message that is not acknowledged; none unless this replica leads. From any thread.
  public OutboxReport report() {
    var oldest = new OutboxReport(partitionId, 0, 0, 0);
    if (stopped) return oldest;
    Delivery[] all = deliveries;
    long nowNanos = clock.nanoTime();
    for (int partition = 1; partition < all.length; partition++) {
      long ms = all[partition].age.ms(nowNanos);
      if (ms > oldest.ageMs())
        oldest = new OutboxReport(partitionId, partition, ms, waiting.count());
    }
    return oldest;
  }

  /// Sends what is there, if anything may be. On the partition's thread.
  ///
  /// @param backupId the last backup that this partition has marked
  /// @param whenCommitted does something once all that is there is certain to stay
  public void send(MailboxTable mailboxes, long backupId, Consumer<Effect> whenCommitted) {
    if (!awake || stopped) return;
    awake = false;
    // Commands that are parked for moving slots wait for partition 1 to continue the move.
    int full =
        mailboxes.get(Homes.PARKED).unacknowledgedCount() >= FULL
            ? Routing.DEPLOYMENT_PARTITION
            : 0;
    for (int partition = 1; partition < deliveries.length; partition++) {
      Mailbox mailbox = mailboxes.get(partition);
      if (mailbox.unacknowledgedCount() >= FULL) full = partition;
      Delivery delivery = deliveries[partition];
      delivery.age.acknowledged(mailbox.firstUnacknowledged() - 1);
      waiting.follow(partition, mailbox);
      if (partition == partitionId || mailbox.unacknowledgedCount() == 0) continue;
      delivery.age.sent(mailbox.lastSent(), clock.nanoTime());
      synchronized (delivery) {
        if (delivery.busy) continue;
        delivery.busy = true;
      }
      var messages =
          new ReceiveMessages(partitionId, mailbox.firstUnacknowledged(), oldestOf(mailbox));
      var parcel = new Parcel(partition, delivery, messages, backupId, lead, null, 0);
      whenCommitted.accept(() -> deliver(parcel));
    }
    fullFor = full;
  }

  /// The oldest messages, as many as one delivery holds.
  private List<Command> oldestOf(Mailbox mailbox) {
    int count = Math.min(MAX_MESSAGES, mailbox.unacknowledgedCount());
    // It is not measured: if the receiver finds it too large, it is sent in pieces.
    if (count == 1) return List.of(mailbox.unacknowledged(0));
    List<Command> messages = new ArrayList<>(count);
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      Command message = mailbox.unacknowledged(i);
      bytes += codec.encode(message).length;
      if (i > 0 && bytes > maxBytes()) break;
      messages.add(message);
    }
    return messages;
  }

  /// So much fits into a log entry of the receiver, with any headers.
  private int maxBytes() {
    return Math.min(MAX_BYTES, maxEntryBytes.getAsInt() / 2);
  }

  private void deliver(Parcel parcel) {
    if (stopped || lead != parcel.sinceLead) return;
    // A backup must not hold what it takes for not sent: see MarkBackup.
    if (parcel.delivery.backupId < parcel.backupId)
      send(parcel, new MarkBackup(parcel.backupId), reply -> marked(parcel, reply));
    else {
      boolean isKnown = isKnownToAll();
      Command command =
          parcel.split == null ? parcel.messages : parcel.split.piece(parcel.offset, maxBytes());
      send(parcel, command, reply -> delivered(parcel, reply, isKnown));
    }
  }

  /// While this partition is being added or removed, others may reject its mail for a moment.
  private boolean isKnownToAll() {
    ClusterLayout layout = membership.topology().layout();
    return layout == null || partitionId <= layout.openPartitionCount();
  }

  private void send(Parcel parcel, Command command, Reply.Listener listener) {
    Topology topology = membership.topology();
    if (topology.leaderOf(parcel.partition) == null) retry(parcel);
    else leaderCalls.get().send(topology, parcel.partition, command, TIMEOUT_MS, listener);
  }

  private void marked(Parcel parcel, Reply reply) {
    if (!(reply instanceof Reply.Answered(Answer.BackupMarked(long backupId, _)))) {
      failed(parcel, reply);
      return;
    }
    parcel.delivery.backupId = backupId;
    deliver(parcel);
  }

  private void delivered(Parcel parcel, Reply reply, boolean isKnown) {
    long first = parcel.messages.firstNumber();
    switch (reply) {
      case Reply.Answered(Answer.MessagesReceived(long upToNumber)) when upToNumber >= first ->
          acknowledge(parcel, upToNumber);
      case Reply.Answered(Answer.MessagesReceivedSince(long upToNumber, long backupId))
          when upToNumber >= first -> {
        parcel.delivery.backupId = backupId;
        // A backup must not lack what was received after its mark: see MarkBackup.
        if (backupId <= parcel.backupId) acknowledge(parcel, upToNumber);
        else propose(parcel, new MarkBackup(backupId), () -> acknowledge(parcel, upToNumber));
      }
      case Reply.Answered(Answer.Done(long receivedBytes)) when parcel.split != null ->
          // Not at once, because a reply from this broker can arrive within the call.
          scheduler.schedule(0, () -> deliver(parcel.inPieces(parcel.split, (int) receivedBytes)));
      case Reply.Answered(Rejection rejection) when !isKnown && !isTooLarge(rejection) ->
          retry(parcel);
      default -> {
        SplitMessage split =
            parcel.split == null && mayBeTooLarge(reply) ? new SplitMessage(parcel.messages) : null;
        if (split != null && split.size() > maxBytes()) deliver(parcel.inPieces(split, 0));
        else failed(parcel, reply);
      }
    }
  }

  /// Whether the receiver's log, or the connection to it, may have refused a delivery for its size.
  private static boolean mayBeTooLarge(Reply reply) {
    return reply instanceof Reply.Refused refused
        ? refused.reason() == Reply.Reason.MALFORMED
        : reply instanceof Reply.Answered(Rejection rejection) && isTooLarge(rejection);
  }

  private static boolean isTooLarge(Rejection rejection) {
    return rejection.reason() == Rejection.Reason.EXCEEDED_BATCH_RECORD_SIZE;
  }

  private void failed(Parcel parcel, Reply reply) {
    if (reply instanceof Reply.Refused(Reply.Reason reason, _, int hint)
        && reason == Reply.Reason.NOT_LEADER
        && hint >= 0) {
      membership.correct(parcel.partition, hint);
    }
    if (reply instanceof Reply.Answered(Rejection rejection)) complain(parcel, rejection);
    retry(parcel);
  }

  /// Trying again will hardly help, and nothing else can be done: somebody should know.
  private void complain(Parcel parcel, Rejection rejection) {
    Delivery delivery = parcel.delivery;
    if (delivery.complained) return;
    delivery.complained = true;
    operatorLog.error(
        "Partition %d rejects messages from partition %d, which will keep retrying: %s"
            .formatted(parcel.partition, partitionId, rejection.message()),
        null);
  }

  private void acknowledge(Parcel parcel, long upToNumber) {
    Delivery delivery = parcel.delivery;
    delivery.retryMs = BACKOFF.firstMs();
    // Once this is applied there may be more to send.
    propose(
        parcel,
        new AcknowledgeMessages(parcel.partition, upToNumber),
        () -> {
          delivery.age.acknowledged(upToNumber);
          synchronized (delivery) {
            delivery.busy = false;
          }
          awake = true;
        });
  }

  /// Has this partition do something: it is proposed until it is done, or until the lead is lost.
  private void propose(Parcel parcel, Command command, Runnable next) {
    if (stopped || lead != parcel.sinceLead) return;
    proposer.propose(
        command,
        reply -> {
          if (reply instanceof Reply.Answered) next.run();
        });
  }

  private void retry(Parcel parcel) {
    Delivery delivery = parcel.delivery;
    long delayMs = delivery.retryMs;
    delivery.retryMs = BACKOFF.after(delayMs);
    scheduler.schedule(delayMs, () -> deliver(parcel));
  }
}
