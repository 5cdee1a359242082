package io.skep.adapter.export;

import io.skep.adapter.export.RecordStreams.Partition;
import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.admin.export.ExportCommand.AcknowledgeRecords;
import io.skep.domain.engine.admin.export.ExportCommand.Acknowledgement;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A background thread that periodically replicates the exporters' positions, deletes the records
/// that no exporter needs, and warns about blocked exporters.
final class ExporterSupervisor {
  private static final Logger LOG = LoggerFactory.getLogger(ExporterSupervisor.class);
  private static final long LOOK_MS = 1_000;
  private static final long ANSWER_MS = 1_000;

  /// How long a shutdown waits for the exporters of a partition.
  private static final Duration END = Duration.ofSeconds(5);

  private final ExportSettings settings;
  private final BrokerClient brokers;
  private final Membership membership;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private Collection<Partition> partitions = List.of();

  @Inject
  ExporterSupervisor(ExportSettings settings, BrokerClient brokers, Membership membership) {
    this.settings = settings;
    this.brokers = brokers;
    this.membership = membership;
  }

  /// @param partitions a live view, to which partitions may be added later
  void start(Collection<Partition> partitions) {
    this.partitions = partitions;
    Thread.ofPlatform().daemon().name("exporters").start(this::run);
  }

  private void run() {
    long interval = settings.distributionInterval().toNanos();
    long toldAt = System.nanoTime();
    try {
      while (!stopped.await(Math.min(LOOK_MS, interval / 1_000_000), TimeUnit.MILLISECONDS)) {
        for (Partition partition : partitions) {
          partition.exporters.trim(settings.backlogBytes());
          partition.exporters.lookAfter();
        }
        if (System.nanoTime() - toldAt < interval) continue;
        toldAt = System.nanoTime();
        tell();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Replicates the exporters' positions for the partitions that this broker leads.
  ///
  /// @return a latch that reaches zero once every request has succeeded or failed
  private CountDownLatch tell() {
    Broker self = membership.topology().broker(settings.nodeId());
    List<Partition> led = partitions.stream().filter(Partition::isLed).toList();
    var answered = new CountDownLatch(self == null ? 0 : led.size());
    for (Partition partition : self == null ? List.<Partition>of() : led) {
      List<Acknowledgement> news = partition.exporters.news();
      if (news.isEmpty()) {
        answered.countDown();
        continue;
      }
      brokers.send(
          self,
          partition.id,
          new AcknowledgeRecords(news),
          ANSWER_MS,
          // A rejected request is repeated in the next round.
          _ -> answered.countDown());
    }
    return answered;
  }

  /// Waits for the closed exporters to end, and replicates their final positions.
  void stop() {
    stopped.countDown();
    try {
      for (Partition partition : partitions) {
        List<String> late = partition.exporters.awaitEnd(END);
        if (!late.isEmpty())
          LOG.warn(
              "Partition {}: expected exporters to close within {} s, but these are still running: {}",
              partition.id,
              END.toSeconds(),
              String.join(", ", late));
      }
      if (!tell().await(ANSWER_MS, TimeUnit.MILLISECONDS))
        LOG.info("Exporters will receive some records again after the next start");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
