package io.skep.cli.output;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A text table: columns under headings, each as wide as it has to be.
public final class Table {
  /// Texts of users may be long.
  private static final int MAX_WIDTH = 80;

  private final List<List<String>> rows = new ArrayList<>();
  private int size;

  public Table(String... headings) {
    rows.add(List.of(headings));
  }

  /// Adds a row. Long cells are truncated.
  public void row(Object... cells) {
    size++;
    rows.add(Stream.of(cells).map(Object::toString).map(Table::printable).toList());
  }

  /// Adds a row without truncation. A long or multi-line text continues on the following lines.
  public void wholeRow(Object... cells) {
    size++;
    List<List<String>> columns = Stream.of(cells).map(Object::toString).map(Table::lines).toList();
    int height = columns.stream().mapToInt(List::size).max().orElse(0);
    for (int i = 0; i < Math.max(1, height); i++) {
      var row = new ArrayList<String>();
      for (List<String> lines : columns) row.add(i < lines.size() ? lines.get(i) : "");
      rows.add(row);
    }
  }

  /// Adds a last column, unless all its cells are empty.
  ///
  /// @param cells one for each [#row], in their order
  public void optionalColumn(String heading, List<String> cells) {
    if (cells.stream().allMatch(String::isEmpty)) return;
    for (int i = 0; i < rows.size(); i++) {
      var row = new ArrayList<>(rows.get(i));
      row.add(i == 0 ? heading : printable(cells.get(i - 1)));
      rows.set(i, row);
    }
  }

  /// Broken at blanks where there are any.
  private static List<String> lines(String text) {
    var lines = new ArrayList<String>();
    for (String line : text.replace("\t", "    ").lines().map(Table::whole).toList()) {
      int from = 0;
      while (line.length() - from > MAX_WIDTH) {
        int to = from + MAX_WIDTH;
        int blank = line.substring(from, to).lastIndexOf(' ');
        if (blank > 0) to = from + blank + 1;
        else if (Character.isLowSurrogate(line.charAt(to))) to--;
        lines.add(line.substring(from, to).stripTrailing());
        from = to;
      }
      lines.add(line.substring(from));
    }
    return lines;
  }

  /// Whether there are headings and nothing else.
  public boolean isEmpty() {
    return size == 0;
  }

  /// The number of added rows, however many lines each takes.
  int size() {
    return size;
  }

  public void print(PrintWriter out) {
    int[] widths = new int[rows.getFirst().size()];
    for (List<String> row : rows)
      for (int i = 0; i < widths.length; i++) widths[i] = Math.max(widths[i], width(row.get(i)));
    for (List<String> row : rows) {
      var line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(row.get(i));
        if (i < widths.length - 1) line.repeat(' ', widths[i] - width(row.get(i)) + 2);
      }
      out.println(line.toString().stripTrailing());
    }
  }

  private static int width(String text) {
    return text.codePointCount(0, text.length());
  }

  /// What users wrote must not steer the terminal: control characters are shown, not sent.
  public static String printable(String text) {
    return width(text) > MAX_WIDTH
        ? whole(text.substring(0, text.offsetByCodePoints(0, MAX_WIDTH))) + "…"
        : whole(text);
  }

  /// As [#printable], however long it is.
  public static String whole(String text) {
    return Controls.shown(text.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t"));
  }
}
