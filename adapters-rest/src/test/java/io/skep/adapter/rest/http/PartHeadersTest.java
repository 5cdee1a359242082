package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartHeadersTest {
  private static final String TYPE = "multipart/form-data; boundary=x";

  @Test
  void shouldGiveAHeaderOfEachPart() {
    // given
    String form =
        """
        --x
        Content-Disposition: form-data; name="a"
        X-Note: Grüße

        one
        --x
        Content-Disposition: form-data; name="b"

        two
        --x--
        """
            .replace("\n", "\r\n");

    // then
    assertEquals(
        Arrays.asList("Grüße", null), PartHeaders.of(TYPE, form.getBytes(UTF_8), "x-note"));
  }

  @Test
  void shouldNotSearchTheRestForEachBoundary() {
    // given
    byte[] form = "--x\r\n".repeat(1_000_000).getBytes(UTF_8);

    // then
    assertTimeoutPreemptively(
        Duration.ofSeconds(5), () -> assertEquals(List.of(), PartHeaders.of(TYPE, form, "x")));
  }
}
