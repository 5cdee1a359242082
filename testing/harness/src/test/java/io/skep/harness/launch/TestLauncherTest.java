package io.skep.harness.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestLauncherTest {
  private static final String SAMPLE = Sample.class.getName();

  private final ByteArrayOutputStream console = new ByteArrayOutputStream();
  private final ByteArrayOutputStream rows = new ByteArrayOutputStream();

  @Test
  void shouldRecordEachTestAndFailIfOneFails() {
    assertFalse(run("", SAMPLE));

    assertEquals(
        List.of("failed fails()", "passed passes [1] number = 7", "skipped aborts()"), results());
    assertTrue(console.toString(UTF_8).contains("on purpose"));
    assertTrue(console.toString(UTF_8).contains("1 passed, 1 failed, 1 skipped"));
  }

  @Test
  void shouldSelectByTag() {
    assertTrue(run("!bad", SAMPLE));
    assertEquals(List.of("passed passes [1] number = 7", "skipped aborts()"), results());
  }

  @Test
  void shouldSelectAMethodByItsName() {
    assertTrue(run("", SAMPLE + "#passes"));
    assertEquals(List.of("passed passes [1] number = 7"), results());
  }

  @Test
  void shouldFailIfEveryTestIsSkipped() {
    assertFalse(run("", SAMPLE + "#aborts"));
  }

  @Test
  void shouldFailForAClassWithoutASelectedTest() {
    assertFalse(run("", SAMPLE + "#passes", TestResults.class.getName()));
    assertEquals(List.of("failed (no test)", "passed passes [1] number = 7"), results());
  }

  @Test
  void shouldFailIfOnlyTheCleanupOfAClassFails() {
    assertFalse(run("", FailingCleanup.class.getName()));
    assertEquals(List.of("failed TestLauncherTest$FailingCleanup", "passed passes()"), results());
  }

  private boolean run(String tags, String... tests) {
    return TestLauncher.run(
        List.of(tests),
        tags,
        new TestResults(new PrintStream(console, true, UTF_8), new PrintStream(rows, true, UTF_8)));
  }

  private List<String> results() {
    return rows.toString(UTF_8)
        .lines()
        .map(row -> row.replaceFirst("\t\\d+\\.\\d{3}\tio\\.skep\\.[^\t]+\t", " "))
        .sorted()
        .toList();
  }

  static class Sample {
    @ParameterizedTest
    @ValueSource(ints = 7)
    void passes(int number) {
      assertEquals(7, number);
    }

    @Test
    @Tag("bad")
    void fails() {
      fail("on purpose");
    }

    @Test
    void aborts() {
      abort("not here");
    }
  }

  static class FailingCleanup {
    @Test
    void passes() {}

    @AfterAll
    static void cleanUp() {
      fail("on purpose");
    }
  }
}
