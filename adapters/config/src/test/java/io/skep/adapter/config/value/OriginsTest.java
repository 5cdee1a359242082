package io.skep.adapter.config.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OriginsTest {
  private final ValueType<List<String>> type = Origins.type();

  @Test
  void shouldTakeHostsWithAndWithoutAScheme() {
    assertEquals(
        List.of(
            "https://a.example.com", "https://*.example.com", "http://intranet:8000", "https://*"),
        type.parser().apply("A.example.com, https://*.example.com/,http://intranet:8000,*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"example.com/logo.png", "a b", "a;b", "ftp://a", "a.*", "data:"})
  void shouldRefuseWhatIsNoHost(String text) {
    assertThrows(IllegalArgumentException.class, () -> type.parser().apply(text));
  }

  @Test
  void shouldGiveOnlyWhatIsOneWordOfAPolicyAndReadsTheSameAgain() {
    String[] pieces = {"a", "B", "1", ".", "*", ":", "/", "http://", ",", " ", ";", "'", "\n"};
    var random = new Random(Seeds.first());
    int taken = 0;
    for (int round = 0; round < 5000; round++) {
      var text = new StringBuilder();
      for (int i = random.nextInt(6); i >= 0; i--)
        text.append(pieces[random.nextInt(pieces.length)]);
      List<String> origins;
      try {
        origins = type.parser().apply(text.toString());
      } catch (IllegalArgumentException _) {
        continue;
      }
      taken += origins.size();
      assertTrue(origins.stream().allMatch(one -> one.matches("[a-z0-9.*:/]+")), text::toString);
      assertEquals(origins, type.parser().apply(type.show().apply(origins)));
    }
    assertTrue(taken > 100);
  }
}
