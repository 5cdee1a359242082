package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One section of the manual's page on disaster recovery, whose commands a test runs as they are
/// printed.
final class Runbook {
  static final Path PAGE = Path.of("../../docs/operate/disaster-recovery.md");
  private static final Pattern BLOCK =
      Pattern.compile("^ *```sh\n(.*?)^ *```$", Pattern.MULTILINE | Pattern.DOTALL);

  private final Deque<String> blocks;

  Runbook(String heading) throws IOException {
    blocks =
        blocksOf(
            Files.readString(PAGE)
                .split("\n## " + Pattern.quote(heading) + "\n", 2)[1]
                .split("\n## ", 2)[0]);
  }

  /// The headings of the sections that have commands.
  static List<String> headings() throws IOException {
    return Stream.of(Files.readString(PAGE).split("\n## "))
        .filter(section -> !blocksOf(section).isEmpty())
        .map(section -> section.lines().findFirst().orElseThrow())
        .toList();
  }

  private static Deque<String> blocksOf(String text) {
    return new ArrayDeque<>(BLOCK.matcher(text).results().map(block -> block.group(1)).toList());
  }

  /// The command lines of the next block, without their `skep`.
  List<String> next() {
    List<String> lines = blocks.remove().lines().map(String::strip).toList();
    lines.forEach(line -> assertTrue(line.startsWith("skep "), line));
    return lines.stream().map(line -> line.substring("skep ".length())).toList();
  }

  void assertAllWereRun() {
    assertEquals(List.of(), List.copyOf(blocks));
  }
}
