package io.skep.adapter.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.config.keys.SecurityKeys;
import io.skep.domain.Seeds;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Configuration files as editors, shells and web pages leave them.
class SavedFilesTest {
  private static final String FILE = "config/skep.yaml";
  private static final String TEXT =
      """
      # our broker
      zeebe:
        broker:
          network:
            host: 127.0.0.1
          cluster:
            clusterName: bücher
            clusterSize: 3
      """;

  private Given given;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    given = new Given(directory);
  }

  private void assertRead(Configuration configuration) {
    assertEquals("127.0.0.1", configuration.of(NetworkKeys.HOST));
    assertEquals("bücher", configuration.of(BrokerKeys.CLUSTER_NAME));
    assertEquals(3, configuration.of(BrokerKeys.CLUSTER_SIZE));
    assertEquals("config/skep.yaml:8", configuration.source(BrokerKeys.CLUSTER_SIZE));
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, false",
    "UTF-16LE, true",
    "UTF-16BE, false",
    "UTF-16BE, true",
    "UTF-32LE, true",
    "UTF-32BE, true",
  })
  void shouldReadUnicodeWithAndWithoutAMark(String charset, boolean marked) {
    // given
    byte[] content = ((marked ? "\ufeff" : "") + TEXT).getBytes(Charset.forName(charset));

    // then
    assertRead(given.file(FILE, content).broker());
  }

  @Test
  void shouldNameTheLineThatIsInAnotherEncoding() {
    // when
    String problem =
        given.file(FILE, TEXT.getBytes(Charset.forName("windows-1252"))).problem(Role.BROKER);

    // then
    assertEquals(
        "Invalid UTF-8 in config/skep.yaml:7, at the byte 0xFC: it seems to be saved in"
            + " another encoding. Save it as UTF-8, or if it is from Windows: iconv -f WINDOWS-1252"
            + " -t UTF-8 config/skep.yaml > utf-8.yaml",
        problem);
  }

  @Test
  void shouldNameTheLineWithAControlCharacter() {
    // when
    String problem = given.yaml(TEXT.replace("bücher", "b\u0007cher")).problem(Role.BROKER);

    // then
    assertEquals("config/skep.yaml:7 has the control character U+0007. Remove it", problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r"})
  void shouldReadTheLineBreaksOfOtherSystems(String lineBreak) {
    assertRead(given.yaml(TEXT.replace("\n", lineBreak)).broker());
  }

  @Test
  @Tag("slow")
  void shouldTakeAnyKindOfSpaceForASpaceOutsideOfQuotes() {
    Seeds.of(
        200,
        random -> {
          // given
          var text = new StringBuilder();
          for (int at = 0; at < TEXT.length(); at++) {
            char c = TEXT.charAt(at);
            String spaces = " \u00a0\u2007\u202f\u3000";
            text.append(c == ' ' ? spaces.charAt(random.nextInt(spaces.length())) : c);
            if (random.nextInt(20) == 0) text.append(random.nextBoolean() ? '\u200b' : '\ufeff');
          }

          // then
          assertRead(given.yaml(text.toString()).broker());
        });
  }

  @Test
  void shouldLeaveQuotedTextAsItIs() {
    // when
    Configuration configuration =
        given
            .yaml(
                """
                # Ada's\u00a0own
                zeebe.broker.network.security.keyStore.password:\u00a0"a\u00a0b # 'c"
                zeebe.broker.cluster.clusterName: 'it''s\u00a0ours'
                """)
            .broker();

    // then
    assertEquals("a\u00a0b # 'c", configuration.of(SecurityKeys.BROKER_NETWORK.keyStorePassword));
    assertEquals("it's\u00a0ours", configuration.of(BrokerKeys.CLUSTER_NAME));
  }

  @Test
  void shouldMergeWhatAnAnchorNames() {
    // when
    Configuration configuration =
        given
            .yaml(
                """
                x-common: &common
                  clusterSize: 3
                  nodeId: 1
                zeebe:
                  broker:
                    cluster:
                      <<: *common
                      nodeId: 2
                """)
            .broker();

    // then
    assertEquals(3, configuration.of(BrokerKeys.CLUSTER_SIZE));
    assertEquals("config/skep.yaml:2", configuration.source(BrokerKeys.CLUSTER_SIZE));
    assertEquals(2, configuration.of(BrokerKeys.NODE_ID));
  }

  @Test
  void shouldTakeATildeForNothing() {
    assertEquals(
        Path.of("data"),
        given.yaml("zeebe.broker.data.directory: ~").broker().of(BrokerKeys.DIRECTORY));
  }

  @Test
  void shouldRefuseAliasesThatMultiply() {
    // given: 16 levels with two aliases each
    var text = new StringBuilder("a0: &a0 {x: 1}\n");
    for (int i = 1; i <= 20; i++) {
      text.append("a%d: &a%d {x: *a%d, y: *a%d}\n".formatted(i, i, i - 1, i - 1));
    }

    // when
    String problem = given.file(FILE, text.toString().getBytes(UTF_8)).problem(Role.BROKER);

    // then
    assertTrue(problem.startsWith("The limit is 200000 values"), problem);
  }
}
