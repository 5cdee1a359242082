package io.skep.adapter.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PasswordHashTest {
  @Test
  void shouldUse600000IterationsByDefault() {
    // when
    String hash = PasswordHash.of("a-long-secret".toCharArray()).text();

    // then
    assertTrue(hash.startsWith("pbkdf2-sha256$600000$"), hash);
  }
}
