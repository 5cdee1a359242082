package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// What was acknowledged is found, whichever replica leads and whatever has happened to it. Each
/// trial strikes broker 0 or the whole cluster under load; then each broker leads in turn, and all
/// its answers are compared with those from before, with the others', and with what the load knows.
/// A document that was uploaded before is read at each gateway.
///
/// Starting a cluster is expensive, so a test whose fault is repaired leaves its cluster to the
/// next one. Each test also works alone, and a failed test leaves no cluster.
@Tag("slow")
@Tag("failover")
@Timeout(420)
@TestMethodOrder(OrderAnnotation.class)
class ReplicaAnswersIT {
  private static final byte[] INVOICE = DocumentClient.content(9_000);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path directory;

  private static ThreeBrokers cluster;
  private static OrderLoad load;

  /// The answers from before the fault.
  private SearchAnswers before;

  /// Set by a test that has passed, and whose cluster the next test can use.
  private boolean keepsCluster;

  @AfterEach
  void stopUnlessKept() {
    if (!keepsCluster) stop();
  }

  @AfterAll
  static void stop() {
    if (load != null) load.close();
    if (cluster != null) cluster.close();
    load = null;
    cluster = null;
  }

  /// Replaces the cluster with a new one, which is not started yet.
  private static void prepareNewCluster() throws IOException {
    stop();
    cluster = new ThreeBrokers(Files.createTempDirectory(directory, "cluster"));
  }

  /// Continues with the previous test's cluster, or starts and fills a new one. The load runs
  /// afterwards.
  private void startUnderLoad() throws IOException {
    if (cluster == null) prepareNewCluster();
    if (load == null) startAndFill();
    else restartStoppedBroker();
    before = SearchAnswers.of(cluster, 0);
    load.start();
  }

  private void startAndFill() {
    load = new OrderLoad(cluster.start());
    load.start().awaitOrders().stop();
    documents(0).keep("invoice", INVOICE);
    new StoredIdentities(cluster.rest()).keep("sales");
  }

  /// [SearchAnswers#ofEach] leaves broker 1 stopped, and does not wait until broker 0 is ready.
  private static void restartStoppedBroker() {
    cluster.broker(1).start();
    cluster.broker(0).awaitReady();
    cluster.awaitLeader(0);
  }

  private DocumentClient documents(int broker) {
    return new DocumentClient(cluster.broker(broker));
  }

  private void awaitCopies(byte[] content, int... brokers) {
    for (int id : brokers)
      cluster.await(
          "a copy on broker " + id,
          () -> DocumentClient.fileWith(content, cluster.broker(id)) != null);
  }

  /// @param changed keys of the process instances that the trial has changed since [#before]
  private void assertAllReplicasAnswerAlike(Set<String> changed) {
    load.stop();
    for (int id = 0; id < 3; id++) documents(id).expectContent(INVOICE, "invoice");
    awaitCopies(INVOICE, 0, 1, 2);
    new StoredIdentities(cluster.rest()).expect("sales");
    List<SearchAnswers> all = SearchAnswers.ofEach(cluster);
    for (SearchAnswers answers : all) {
      answers.assertHasAllOf(before, changed);
      answers.assertEqualTo(all.getFirst());
      load.assertFoundIn(answers);
    }
    JsonNode status = patiently(() -> cluster.rest().get("/v2/history/status")).json();
    assertEquals("[[]]", status.findValues("gaps").toString(), status::toString);
  }

  @Test
  @Order(2)
  void shouldKeepAllOnABrokerThatWasAwayBeyondTheLog() throws IOException {
    // given
    startUnderLoad();

    // when
    cluster.broker(0).kill();
    load.awaitOrders();
    Set<String> deleted = load.deleteOneOf(before);
    cluster.outrunTheLog();
    cluster.broker(0).start();
    cluster.awaitLeader(0);
    load.awaitOrders();

    // then
    assertAllReplicasAnswerAlike(deleted);
    keepsCluster = true;
  }

  @Test
  @Order(3)
  void shouldKeepAllOnABrokerThatReturnsWithAnEmptyDisk() throws IOException {
    // given
    startUnderLoad();

    // when
    cluster.broker(0).kill();
    cluster.emptyDisk(0);
    cluster.outrunTheLog();
    cluster
        .broker(0)
        .with("SKEP_BROKER_DATA_READMIT", true)
        .start()
        .without("SKEP_BROKER_DATA_READMIT");
    cluster.awaitLeader(0);
    load.awaitOrders();

    // then
    assertAllReplicasAnswerAlike(Set.of());
    keepsCluster = true;
  }

  @Test
  @Order(1)
  void shouldKeepAllOnABrokerWhoseHistoryFileIsDamaged() throws IOException {
    // given: no log is left from which the file could be rebuilt
    startUnderLoad();
    cluster.outrunTheLog();

    // when
    cluster.broker(0).terminate();
    overwriteSecondHalf(cluster.data(0).resolve("history/partition-1.db"));
    cluster.broker(0).start();
    cluster.awaitLeader(0);
    load.awaitOrders();

    // then
    assertAllReplicasAnswerAlike(Set.of());
    keepsCluster = true;
  }

  /// The header stays whole, so the file opens.
  private static void overwriteSecondHalf(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    var noise = new byte[bytes.length / 2];
    new SplittableRandom(1).nextBytes(noise);
    System.arraycopy(noise, 0, bytes, bytes.length - noise.length, noise.length);
    Files.write(file, bytes);
  }

  @Test
  @Order(7)
  void shouldKeepAllOnABrokerWhoseDiskWasFullForAMoment() throws IOException {
    prepareNewCluster();
    try (var disk = SmallDisk.mount(cluster.data(0).resolve("history"), 64)) {
      // given
      startUnderLoad();

      // when: snapshots come due while the history cannot be written
      disk.fill(0);
      cluster.await("/health to tell", () -> health().contains("disk is full"));
      for (int i = 0; i < 15; i++) cluster.pad(200_000);
      disk.clear();

      // then, without a restart
      cluster.await("/health to recover", () -> !health().contains("history"));
      cluster.awaitLeader(0);
      load.awaitOrders();
      assertAllReplicasAnswerAlike(Set.of());
    }
  }

  private String health() {
    return cluster.broker(0).page("/health").body();
  }

  @Test
  @Order(4)
  void shouldRestoreAllThatWasAcknowledgedBeforeABackup() throws IOException {
    // given a backup that begins with a snapshot, and orders behind it
    startUnderLoad();
    cluster.outrunTheLog();
    load.stop();
    before = SearchAnswers.of(cluster, 0);
    Set<String> promised = load.keys();
    Set<String> deleted = load.deletedKeys();
    load.start();
    cluster.backUp(1);
    load.awaitOrders().stop();
    long highestKey = load.keys().stream().mapToLong(Long::parseLong).max().orElseThrow();

    // when
    cluster.restore(1);
    load.keepOnly(promised, deleted);

    // then no key is used again
    long newKey = Long.parseLong(patiently(() -> load.create("after-the-restore")));
    assertTrue(newKey > highestKey, "%d behind %d".formatted(newKey, highestKey));
    load.start().awaitOrders();
    assertAllReplicasAnswerAlike(Set.of());
  }

  @Test
  @Order(5)
  void shouldKeepAllOfAPartitionThatIsRemoved() throws IOException {
    // given
    startUnderLoad();
    cluster.scale("{\"partitions\":{\"count\":2}}");
    // Orders go round robin: one more in between has each fate meet the other partition too.
    load.awaitOrders().stop();
    patiently(() -> load.create("odd-one"));
    load.start().awaitOrders().stop();
    load.cancelAllOn(2);
    before = SearchAnswers.of(cluster, 0);
    assertFalse(load.keys().stream().allMatch(key -> Models.partitionOf(Long.parseLong(key)) == 1));

    // when
    cluster.scale("{\"partitions\":{\"count\":1}}");
    load.start().awaitOrders();

    // then
    assertAllReplicasAnswerAlike(Set.of());
    keepsCluster = true;
  }

  @Test
  @Order(6)
  void shouldKeepAllThroughDamagedDocumentsAndARemovedBroker() throws IOException {
    // given
    startUnderLoad();
    byte[] receipt = DocumentClient.content(7_000);
    documents(0).keep("receipt", receipt);
    awaitCopies(INVOICE, 0, 1, 2);
    awaitCopies(receipt, 0, 1, 2);

    // when: as a power cut may leave them
    cluster.broker(0).kill();
    Files.write(DocumentClient.fileWith(INVOICE, cluster.broker(0)), Arrays.copyOf(INVOICE, 3_853));
    Files.write(DocumentClient.fileWith(receipt, cluster.broker(0)), new byte[0]);
    cluster.broker(0).start();
    cluster.awaitLeader(0);

    // then
    for (int id = 0; id < 3; id++) {
      documents(id).expectContent(INVOICE, "invoice");
      documents(id).expectContent(receipt, "receipt");
    }
    DocumentClient.expect(204, documents(0).delete("receipt"));
    byte[] letter = DocumentClient.content(5_000);
    documents(0).keep("letter", letter);

    // when the broker that took them all is removed
    cluster.scale("{\"brokers\":{\"remove\":[0]},\"partitions\":{\"replicationFactor\":2}}");
    cluster.broker(0).kill();
    load.awaitOrders().stop();

    // then
    for (int id = 1; id < 3; id++) {
      documents(id).expectContent(INVOICE, "invoice");
      documents(id).expectContent(letter, "letter");
      DocumentClient.expect(404, documents(id).read("receipt"));
    }
    SearchAnswers after = SearchAnswers.of(cluster, 1);
    after.assertHasAllOf(before, Set.of());
    load.assertFoundIn(after);
  }
}
