package io.skep.bootstrap.webhook;

import static io.skep.bootstrap.webhook.Models.noneStart;
import static io.skep.bootstrap.webhook.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One data directory, with connectors off and then on.
@Tag("slow")
@Tag("connectors")
class WebhookLifeCycleTest {
  private static final String MODEL = process("shop", noneStart("start", "orders"));

  @TempDir Path directory;

  @Test
  void shouldListenOnceSwitchedOnUntilAPurge() {
    String data = "zeebe.broker.data.directory=" + directory.resolve("data");
    try (var off = new WebhookBroker(directory, data)) {
      // when
      List<String> warnings = off.deploy(MODEL).warnings();

      // then
      assertTrue(
          warnings
              .getFirst()
              .contains("Connectors are disabled. Set skep.connectors.enabled=true"));
      assertEquals(404, off.status("orders", ""));
      assertFalse(off.json("GET /v2/webhooks", "").path("isEnabled").asBoolean());
    }

    // when
    String slow = "skep.connectors.webhooks.maxRate=1";
    try (var on =
        new WebhookBroker(
            directory,
            data,
            "skep.connectors.enabled=true",
            slow,
            "skep.broker.purge.enabled=true")) {
      // Waits for the partition to have a leader.
      on.embedded().create("shop", "{}");

      // then
      assertEquals(200, on.status("orders", ""));
      assertTrue(IntStream.range(0, 100).anyMatch(_ -> on.status("orders", "") == 429));

      // when
      on.embedded().purge();

      // then
      assertEquals(404, on.status("orders", ""));
      assertEquals(List.of(), on.deploy(MODEL.replace("shop", "next")).warnings());
      assertEquals(200, on.status("orders", ""));
    }
  }
}
