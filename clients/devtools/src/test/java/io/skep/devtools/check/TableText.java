package io.skep.devtools.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;

/// Writes a DMN file with the decision `rate`, which is a table.
final class TableText {
  private TableText() {}

  /// @param policy the hit policy, and after a `+` the aggregation
  /// @param header such as `tier:string | amount => rate:number`. After the type, another colon
  ///   starts the allowed values
  /// @param rows such as `"gold" | > 5 => 0.1`. The cell in row 1 and column 2 has the ID `c1_2`
  static Resource table(String policy, String header, String... rows) {
    var xml = new StringBuilder();
    List<List<String>> columns = split(header);
    for (String input : columns.getFirst()) {
      String[] parts = input.split(":", 3);
      xml.append(
          "<input><inputExpression%s>%s</inputExpression>%s</input>"
              .formatted(type(parts), text(parts[0]), values("inputValues", parts)));
    }
    for (String output : columns.getLast()) {
      String[] parts = output.split(":", 3);
      xml.append(
          "<output name='%s'%s>%s</output>"
              .formatted(parts[0], type(parts), values("outputValues", parts)));
    }
    for (int row = 1; row <= rows.length; row++) {
      xml.append("\n<rule id='r%d'>".formatted(row));
      List<List<String>> cells = split(rows[row - 1]);
      int column = 0;
      for (int side = 0; side < 2; side++)
        for (String cell : cells.get(side))
          xml.append(
              "<%s id='c%d_%d'>%s</%1$s>"
                  .formatted(side == 0 ? "inputEntry" : "outputEntry", row, ++column, text(cell)));
      xml.append("</rule>");
    }
    String file =
        """
        <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='rates' name='Rates' namespace='t'>
        <decision id='rate' name='Rate'><decisionTable id='table' hitPolicy='%s'>%s</decisionTable></decision>
        </definitions>
        """
            .formatted(policy.replace("+", "' aggregation='"), xml);
    return new Resource("rate.dmn", file.getBytes(UTF_8));
  }

  private static List<List<String>> split(String row) {
    String[] sides = row.split(" => ", 2);
    return List.of(List.of(sides[0].split(" \\| ", -1)), List.of(sides[1].split(" \\| ", -1)));
  }

  private static String type(String[] parts) {
    return parts.length > 1 ? " typeRef='%s'".formatted(parts[1]) : "";
  }

  private static String values(String tag, String[] parts) {
    return parts.length > 2 ? "<%s>%s</%1$s>".formatted(tag, text(parts[2])) : "";
  }

  private static String text(String content) {
    return "<text><![CDATA[%s]]></text>".formatted(content);
  }
}
