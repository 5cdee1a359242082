package io.skep.bootstrap.backup;

import static io.skep.gateway.backup.RestoreRequest.LATEST;

import io.skep.adapter.backup.MemoryFiles.Killed;
import io.skep.bootstrap.backup.ModelCluster.Upload;
import io.skep.gateway.backup.BackupCatalog;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.port.in.backup.BackupPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Draws what happens to the clusters of one store, and tries restores after each step.
final class History {
  private static final int STEPS = 20;
  private static final int MOST_PARTITIONS = 3;

  private final World world;
  private final SplittableRandom random;
  private final RestoreJudge judge;
  private final List<String> steps = new ArrayList<>();
  private final BackupPlan plan;
  private final boolean hasDamage;
  private boolean killsRestore;

  History(World world, SplittableRandom random) {
    this.world = world;
    this.random = random;
    judge = new RestoreJudge(world, random);
    int keep = random.nextInt(4);
    Duration window = keep > 0 ? null : Duration.ofSeconds(random.nextInt(30, 300));
    plan = new BackupPlan(0, "R/PT1M", keep, window, Duration.ofSeconds(1));
    hasDamage = random.nextBoolean();
    // It waits for the disk.
    killsRestore = oneIn(8);
    world.files.isShared = !oneIn(3);
  }

  void run() {
    try {
      startEmpty(oneIn(3));
      for (int i = 0; i < STEPS; i++) {
        step();
        world.check();
        if (hasIndistinguishableClusters()) return;
        denySome();
        judge.restore(request());
        world.files.recover();
        world.check();
      }
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\n  " + String.join("\n  ", steps), e);
    }
  }

  private void step() throws IOException {
    List<ModelCluster> running = world.running();
    int draw = random.nextInt(20);
    if (running.isEmpty() && draw < 14) startAnother();
    else if (draw == 19) delete();
    else if (draw >= 17 && hasDamage) damage();
    else if (running.isEmpty()) world.time.pass(random.nextInt(60_000));
    else if (draw == 0 && running.size() < 3) startAnother();
    else if (draw <= 3) crash(any(running));
    else if (draw <= 8) change(any(running), draw);
    else if (draw <= 10) crashInRetention(any(running));
    else for (int ticks = random.nextInt(1, 6); ticks > 0; ticks--) tick();
  }

  private void change(ModelCluster cluster, int draw) throws IOException {
    switch (draw) {
      case 4 -> {
        int count = random.nextInt(1, MOST_PARTITIONS + 1);
        note("%s scales to %d".formatted(cluster, count));
        cluster.scale(count);
      }
      case 5 -> {
        note("%s restarts with this release".formatted(cluster));
        if (cluster.identity == null) cluster.identify();
        if (oneIn(2)) world.files.isShared = !world.files.isShared;
        cluster.restart();
        tick();
      }
      case 6 -> denyForLong(cluster);
      default -> {
        cluster.take();
        upload(cluster, oneIn(3) ? Upload.FAILS : Upload.COMPLETES);
        cluster.ship();
      }
    }
  }

  /// The next leader finishes the retention, unless it is killed too.
  private void crashInRetention(ModelCluster cluster) throws IOException {
    cluster.take();
    upload(cluster, Upload.COMPLETES);
    cluster.ship();
    do {
      int deletions = random.nextInt(1, 12);
      note("%s is killed after %d deletions".formatted(cluster, deletions));
      cluster.restart();
      world.files.killAfterDeletions(deletions);
    } while (isKilled(cluster));
    if (cluster.identity != null && world.storedBy(cluster).stream().allMatch(it -> it.isComplete))
      world.checkLeftovers();
    upload(cluster, Upload.COMPLETES);
    cluster.ship();
  }

  private boolean isKilled(ModelCluster cluster) {
    try {
      cluster.look();
      return false;
    } catch (Killed _) {
      world.files.recover();
      judge.restore(request());
      return true;
    } finally {
      world.files.recover();
    }
  }

  private void tick() throws IOException {
    world.time.pass(random.nextInt(1_000, 18_000));
    for (ModelCluster cluster : world.running()) {
      work(cluster);
      cluster.look();
      upload(cluster, oneIn(8) ? Upload.FAILS : Upload.COMPLETES);
      work(cluster);
      denySome();
      cluster.ship();
      world.files.recover();
    }
  }

  private void work(ModelCluster cluster) {
    for (int i = random.nextInt(5); i > 0; i--)
      cluster.work(partition(cluster), partition(cluster));
  }

  private void upload(ModelCluster cluster, Upload upload) {
    cluster.upload(upload, partition(cluster));
    world.files.recover();
    List<Long> ids = world.storedBy(cluster).stream().map(each -> each.id).toList();
    note("%s has %s, upload %s".formatted(cluster, ids, upload));
  }

  /// Only some partitions ship the last work, and a backup may have just begun.
  private void crash(ModelCluster cluster) throws IOException {
    work(cluster);
    if (oneIn(2)) {
      cluster.take();
      upload(cluster, any(List.of(Upload.values())));
      work(cluster);
    }
    for (int id = 1; id <= cluster.logs.size(); id++) if (oneIn(2)) cluster.ship(id);
    note("%s crashes".formatted(cluster));
    cluster.stop();
  }

  private void startAnother() throws IOException {
    // Clusters of release 0.4 that run side by side are indistinguishable (ADR 89).
    boolean isOld = oneIn(2) && world.clusters.stream().allMatch(History::isOldAndStopped);
    Restored restored = oneIn(5) ? null : judge.restore(request());
    if (restored == null) {
      startEmpty(isOld);
      return;
    }
    if (killsRestore && restored.backup().isIntact()) {
      killsRestore = false;
      KilledRestore.check(world, restored.backup(), random.nextInt(2 * MOST_PARTITIONS + 1));
    }
    ModelCluster cluster = world.startRestored(plan, restored, isOld);
    note("%s is restored from %s, old: %s".formatted(cluster, restored.backup(), isOld));
    tick();
  }

  private static boolean isOldAndStopped(ModelCluster cluster) {
    return cluster.identity == null && !cluster.isRunning();
  }

  private void startEmpty(boolean isOld) throws IOException {
    int count = random.nextInt(1, MOST_PARTITIONS + 1);
    note(
        "%s starts with %d partitions, old: %s"
            .formatted(world.startEmpty(plan, count, isOld), count, isOld));
    tick();
  }

  /// Backups without an identity can be distinguished only where a position decreases (ADR 89). A
  /// history ends when the store no longer shows that decrease.
  private boolean hasIndistinguishableClusters() {
    for (ModelCluster later : world.clusters) {
      for (ModelCluster earlier : world.clusters.subList(0, world.clusters.indexOf(later))) {
        List<TakenBackup> before = unnamed(earlier);
        List<TakenBackup> after = unnamed(later);
        if (before.isEmpty() || after.isEmpty() || earlier.restoredFrom() != later.restoredFrom())
          continue;
        if (!before.getLast().isIntact()
            || !after.getFirst().isIntact()
            || position(after.getFirst()) > position(before.getLast())) return true;
      }
    }
    return false;
  }

  private List<TakenBackup> unnamed(ModelCluster cluster) {
    return world.storedBy(cluster).stream().filter(backup -> backup.isUnnamed).toList();
  }

  private static int position(TakenBackup backup) {
    return backup.parts.getFirst().markIndex;
  }

  private RestoreRequest request() {
    if (oneIn(2)) return RestoreRequest.of(null, LATEST);
    long timeMs = random.nextLong(World.BEGIN_MS, world.time.nowMs() + 10_000);
    if (world.backups.isEmpty()) return RestoreRequest.of(null, timeMs);
    TakenBackup backup = any(List.copyOf(world.backups.values()));
    return switch (random.nextInt(7)) {
      case 0 -> RestoreRequest.of(backup.id, null);
      case 1 -> RestoreRequest.of(backup.id, oneIn(2) ? LATEST : timeMs);
      case 2 -> RestoreRequest.of(null, backup.begunMs + random.nextInt(-5, 15));
      case 3, 4 ->
          new RestoreRequest(
              backup.isUnnamed ? null : backup.owner.id,
              null,
              null,
              oneIn(2) ? LATEST : timeMs,
              List.of(),
              oneIn(4));
      default -> RestoreRequest.of(null, timeMs);
    };
  }

  private void delete() {
    if (world.stored().isEmpty()) return;
    TakenBackup backup = any(world.stored());
    note("the operator deletes %s".formatted(backup));
    var catalog = new BackupCatalog(world.store, world.store.logs(), world.time::nowMs);
    world.whileDeleting(() -> catalog.delete(backup.id).toCompletableFuture().join());
  }

  private void damage() {
    if (world.stored().isEmpty()) return;
    TakenBackup drawn = oneIn(2) ? world.stored().getLast() : any(world.stored());
    var names = new ArrayList<>(world.files.names(oneIn(10) ? "" : drawn.id + "/"));
    drawn.sharedFiles.stream().filter(world.files::has).forEach(names::add);
    if (names.isEmpty()) return;
    String name = any(names);
    TakenBackup backup = world.backupOf(name);
    int kind = random.nextInt(10);
    world.isDamaged = true;
    if (backup != null) backup.isDamaged = true;
    for (TakenBackup user : world.usersOf(name)) user.isDamaged = true;
    if (kind == 0 && backup != null) name = backup.id + "/";
    note("%s is %s".formatted(name, kind < 4 ? "lost" : kind < 7 ? "truncated" : "flipped"));
    if (kind < 4) world.files.lose(name);
    else if (kind < 7) world.files.truncate(name, random.nextDouble());
    else world.files.flip(name, random.nextDouble());
    if (backup != null && world.files.names(backup.id + "/").isEmpty()) {
      backup.isGone = true;
      backup.isLost = true;
    }
  }

  /// Wrong answers that a second or third attempt overcomes.
  private void denySome() {
    if (oneIn(3))
      for (String name : world.files.names(""))
        if (oneIn(4)) world.files.deny(name, random.nextInt(1, 3));
  }

  private void denyForLong(ModelCluster cluster) throws IOException {
    if (world.stored().isEmpty()) return;
    String name = any(world.stored()).id + "/backup.json";
    note("%s does not find %s".formatted(cluster, name));
    world.files.deny(name, random.nextInt(3, 30));
    cluster.look();
    cluster.upload(Upload.COMPLETES, 1);
    work(cluster);
    try {
      cluster.ship();
    } catch (IOException e) {
      note("%s cannot ship: %s".formatted(cluster, e.getMessage()));
    }
    world.files.recover();
    cluster.ship();
  }

  private void note(String step) {
    steps.add(world.time.nowMs() + " " + step);
  }

  private int partition(ModelCluster cluster) {
    return random.nextInt(1, cluster.logs.size() + 1);
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
