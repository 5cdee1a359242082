package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// What continuous backups cost, and how much work and time the loss of all disks costs with them.
final class BackupFigures {
  private static final long WAITING_INSTANCES = 100_000;
  private static final int LOAD_SECONDS = 5;

  private BackupFigures() {}

  static void measure(Plan plan) throws IOException, InterruptedException {
    shipping(plan);
    try (var cluster = new ThreeBrokers(plan, continuous(plan, "cluster"))) {
      cluster.start();
      awaitShipping(cluster.first());
      new Filler(plan, cluster.first()).fillTo(new Size(WAITING_INSTANCES, 0, 0));
      Table.header(
          "The instances are in",
          "Acknowledged work that is lost (s)",
          "All brokers are restored (s)",
          "All partitions accept commands (s)",
          "Searches respond (s)");
      loseAllDisks(plan, cluster, "the shipped log");
      // The restored cluster takes a backup by itself, which has all instances.
      cluster.first().await(8080, "/v2/backups/runtime/state", "\"gaps\": ?\\[\\s*\\{");
      loseAllDisks(plan, cluster, "a full backup");
    }
  }

  private static String[] continuous(Plan plan, String store) {
    return new String[] {
      "zeebe.broker.data.backup.store=FILESYSTEM",
      "zeebe.broker.data.backup.filesystem.basePath=" + plan.work().resolve("backups-" + store),
      "zeebe.broker.data.backup.continuous=true"
    };
  }

  private static void awaitShipping(Broker broker) throws IOException, InterruptedException {
    broker.await(8080, "/v2/backups/runtime/state", "\"ranges\": ?\\[\\s*\\{");
  }

  private static void shipping(Plan plan) throws IOException, InterruptedException {
    try (var plain = new Broker(plan);
        var shipping = new Broker(plan, continuous(plan, "single"))) {
      plain.start();
      shipping.start();
      awaitShipping(shipping);
      var off = new Variant(plan, plain);
      var on = new Variant(plan, shipping);
      off.run(plan.warmUp());
      on.run(plan.warmUp());
      Variant.alternate(plan, List.of(off, on));
      Table.header("Continuous backups", "Instances per second", "Relative to the first row");
      Table.row("off", off.perSecond, 1);
      Table.row("on", on.perSecond, on.perSecond.relativeTo(off.perSecond));
    }
  }

  private static void loseAllDisks(Plan plan, ThreeBrokers cluster, String row)
      throws IOException, InterruptedException {
    Broker gateway = cluster.first();
    var probe = new LossProbe(gateway);
    Thread load = Thread.ofPlatform().start(() -> loadUntilKilled(plan, gateway));
    probe.run(LOAD_SECONDS);
    cluster.close();
    load.join();
    for (Broker member : cluster.members) member.loseDisk();

    long begin = System.nanoTime();
    var restores = new ArrayList<Process>();
    for (Broker member : cluster.members) restores.add(member.restoreLatest());
    for (Process restore : restores)
      if (restore.waitFor() != 0) throw new IOException("Expected the restore to succeed");
    String restored = secondsSince(begin);
    cluster.start();
    probe.awaitAllPartitions();
    String accepting = secondsSince(begin);
    gateway.awaitHistory();
    String searching = secondsSince(begin);
    Table.row(row, Samples.rounded(probe.lostSeconds()), restored, accepting, searching);
  }

  private static void loadUntilKilled(Plan plan, Broker gateway) {
    try {
      var _ = Load.run(plan, gateway, LOAD_SECONDS + 1, "--rate", "200");
    } catch (IOException _) {
      // The operations of the last second fail.
    }
  }

  private static String secondsSince(long nanos) {
    return Samples.rounded((System.nanoTime() - nanos) / 1e9);
  }
}
