package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.harness.Speed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The disk of one of three brokers fills up while that broker leads.
@Tag("slow")
@Tag("disk")
class FullLeaderDiskIT {
  private static final int MEGABYTE = 1 << 20;
  private static final Duration MAX_OUTAGE = Duration.ofSeconds(5);
  private static final String MESSAGE = "{\"name\":\"paid\",\"correlationKey\":\"order-1\"}";

  @TempDir Path directory;

  @Test
  void shouldHandOverLeadershipUntilThereIsRoomAgain() throws IOException {
    // given
    try (var disk = SmallDisk.mount(directory.resolve("disk"), 128);
        var brokers = new ThreeBrokers(directory)) {
      brokers
          .broker(0)
          .with("ZEEBE_BROKER_DATA_DIRECTORY", disk.directory.resolve("data"))
          .with("ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING", "8MB")
          .with("ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION", "2MB");
      brokers.start();

      // when, then: below the limit for commands, and then without a byte to store a term in
      assertServedByAnotherBroker(brokers, disk, 4 * MEGABYTE);
      assertServedByAnotherBroker(brokers, disk, 0);
    }
  }

  private static void assertServedByAnotherBroker(ThreeBrokers brokers, SmallDisk disk, long free)
      throws IOException {
    brokers.await("broker 0 to lead", () -> brokers.leadingTerm(0) > 0 && publish(brokers) == 200);

    disk.fill(free);
    long fullAt = System.nanoTime();
    brokers.await(
        "another broker to serve commands",
        () -> brokers.leadingTerm(1) + brokers.leadingTerm(2) > 0 && publish(brokers) == 200);

    var outage = Duration.ofNanos(System.nanoTime() - fullAt);
    System.out.printf("With %d bytes free, another broker served after %s%n", free, outage);
    Speed.assertFastEnough(outage.compareTo(MAX_OUTAGE) <= 0, () -> "served after " + outage);
    assertEquals(0, brokers.leadingTerm(0));
    disk.clear();
  }

  private static int publish(ThreeBrokers brokers) {
    return brokers.rest().send("POST", "/v2/messages/publication", MESSAGE).status();
  }
}
