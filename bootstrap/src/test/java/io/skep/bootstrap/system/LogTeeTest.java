package io.skep.bootstrap.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LogTeeTest {
  private static final String WARN = "2027-01-01 10:00:00.000 WARN skep - ";

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final LogTee tee = new LogTee(new PrintStream(printed, true, UTF_8));

  @Test
  void shouldKeepAStackTraceWithoutItsMessages() {
    tee.println(WARN + "It failed");
    new IllegalStateException("planted\n\tat planted", new Error("planted")).printStackTrace(tee);

    List<String> lines = tee.lines();
    assertEquals(
        List.of(WARN + "It failed", "java.lang.IllegalStateException"), lines.subList(0, 2));
    assertTrue(lines.get(2).contains("shouldKeepAStackTrace"), lines::toString);
    assertTrue(lines.contains("Caused by: java.lang.Error"), lines::toString);
    assertFalse(lines.toString().contains("planted"));
    assertTrue(printed.toString(UTF_8).contains("Caused by: java.lang.Error: planted"));
  }

  @Test
  @SuppressWarnings("unchecked") // The proxy has the raw type.
  void shouldOmitDebugLinesAndThoseOfOtherCode() throws ReflectiveOperationException {
    var println =
        MethodHandles.publicLookup()
            .findVirtual(
                PrintStream.class, "println", MethodType.methodType(void.class, String.class));
    Consumer<String> handle =
        MethodHandleProxies.asInterfaceInstance(Consumer.class, println.bindTo(tee));

    tee.println(WARN.replace("WARN", "DEBUG") + "planted");
    tee.println("planted");
    // The caller is then a class of the JDK.
    List.of(WARN + "planted").forEach(handle);

    assertEquals(List.of(), tee.lines());
    assertEquals(3, printed.toString(UTF_8).lines().count());
  }

  @Test
  void shouldKeepOnlyTheNewestLines() {
    for (int i = 0; i < 1_000; i++) tee.println(WARN + "x".repeat(1_000) + i);
    tee.println(WARN + "planted".repeat(1_000));

    List<String> lines = tee.lines();
    assertTrue(lines.stream().mapToInt(String::length).sum() <= LogTee.MAX_CHARS);
    assertTrue(lines.get(lines.size() - 2).endsWith("x999"));
    assertEquals(WARN + "(7036 characters)", lines.getLast());
  }
}
