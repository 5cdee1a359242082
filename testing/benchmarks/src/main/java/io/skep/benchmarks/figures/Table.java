package io.skep.benchmarks.figures;

import java.util.Arrays;
import java.util.stream.Collectors;

/// Prints a Markdown table as its rows are measured.
final class Table {
  private Table() {}

  static void header(String... columns) {
    System.out.println();
    row((Object[]) columns);
    System.out.println("|---".repeat(columns.length) + "|");
  }

  static void row(Object... cells) {
    System.out.println(
        Arrays.stream(cells).map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |")));
  }
}
