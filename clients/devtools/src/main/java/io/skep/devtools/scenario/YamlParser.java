package io.skep.devtools.scenario;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// Parses YAML 1.2, which includes JSON, into values that know their lines.
final class YamlParser {
  private static final Map<Tag, YamlValue.Kind> SCALARS =
      Map.of(
          Tag.NULL, YamlValue.Kind.NULL,
          Tag.BOOL, YamlValue.Kind.BOOLEAN,
          Tag.INT, YamlValue.Kind.NUMBER,
          Tag.FLOAT, YamlValue.Kind.NUMBER);

  private YamlParser() {}

  /// @throws MalformedScenario unless the text is one YAML document within [YamlLimits]
  static YamlValue parse(String text) {
    return convert(compose(text), "the file", 1, 0);
  }

  private static Node compose(String text) {
    var settings =
        LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(YamlLimits.MAX_VALUES)
            // With a smaller buffer, the library fails for a surrogate pair at the buffer's end.
            .setBufferSize(text.length() + 1)
            .build();
    Node root = null;
    Node second = null;
    try {
      YamlLimits.check(text, settings, Runtime.getRuntime().maxMemory());
      Iterator<Node> documents = new Compose(settings).composeAllFromString(text).iterator();
      if (documents.hasNext()) root = documents.next();
      while (second == null && documents.hasNext()) {
        Node next = documents.next();
        if (!isAbsent(next)) second = next;
      }
    } catch (MalformedScenario e) {
      throw e;
    } catch (MarkedYamlEngineException e) {
      throw new MalformedScenario(lineOf(e.getProblemMark()), describe(e));
    } catch (ReaderException e) {
      long line = text.codePoints().limit(e.getPosition()).filter(c -> c == '\n').count() + 1;
      throw new MalformedScenario(
          (int) line, "Remove the control character U+%04X".formatted(e.getCodePoint()));
    } catch (RuntimeException e) {
      // The library reports some faults, such as an escape that is out of range, without a mark.
      throw new MalformedScenario(1, "Invalid YAML or JSON: " + e.getMessage());
    } catch (StackOverflowError _) {
      throw YamlLimits.tooDeep(1);
    }
    if (root == null) throw new MalformedScenario(1, "The file is empty. Add a scenario");
    if (second != null)
      throw new MalformedScenario(
          lineOf(second.getStartMark()),
          "The file has a second YAML document. List the scenarios under 'scenarios'");
    return root;
  }

  private static String describe(MarkedYamlEngineException e) {
    String problem = "Invalid YAML or JSON: " + e.getProblem();
    if (problem.endsWith("undefined alias :"))
      return "Put \"*\" in quotes, or YAML reads it as an alias";
    int start = lineOf(e.getContextMark());
    boolean beganEarlier = e.getContextMark().isPresent() && start < lineOf(e.getProblemMark());
    return beganEarlier
        ? "%s (%s from line %d)".formatted(problem, e.getContext(), start)
        : problem;
  }

  private static YamlValue convert(Node node, String name, int line, int depth) {
    if (depth > YamlLimits.MAX_DEPTH) throw YamlLimits.tooDeep(line);
    // The library gives a plain ${NAME} a tag of its own.
    if (node.getTag().getValue().startsWith("!") && !node.getTag().equals(Tag.ENV_TAG))
      throw new MalformedScenario(
          line,
          "YAML reads '%s' as a tag. Put a text that begins with ! in quotes"
              .formatted(node.getTag().getValue()));
    if (node instanceof ScalarNode scalar) {
      YamlValue.Kind kind = SCALARS.getOrDefault(scalar.getTag(), YamlValue.Kind.TEXT);
      return YamlValue.ofScalar(name, line, kind, scalar.getValue());
    }
    if (node instanceof SequenceNode sequence) {
      var items = new ArrayList<YamlValue>();
      String itemName = name.startsWith("an item") ? name : "an item of " + name;
      for (Node item : sequence.getValue())
        items.add(convert(item, itemName, lineOf(item.getStartMark()), depth + 1));
      return YamlValue.ofList(name, line, items);
    }
    var members = new LinkedHashMap<String, YamlValue>();
    for (NodeTuple member : ((MappingNode) node).getValue()) {
      int keyLine = lineOf(member.getKeyNode().getStartMark());
      if (!(member.getKeyNode() instanceof ScalarNode key))
        throw new MalformedScenario(keyLine, "Use a text as the key, not a list or a map");
      // YAML reads {amount:100} as the key "amount:100" without a value.
      if (key.isPlain()
          && key.getValue().contains(":")
          && isAbsent(member.getValueNode())
          && ((MappingNode) node).getFlowStyle() == FlowStyle.FLOW)
        throw new MalformedScenario(
            keyLine, "Add a space after the colon in '%s'".formatted(key.getValue()));
      YamlValue value =
          convert(member.getValueNode(), "'" + key.getValue() + "'", keyLine, depth + 1);
      YamlValue first = members.put(key.getValue(), value);
      if (first != null)
        throw new MalformedScenario(
            keyLine,
            "The key '%s' is also on line %d. Use each key once"
                .formatted(key.getValue(), first.line()));
    }
    return YamlValue.ofMap(name, line, members);
  }

  /// Whether nothing is written, not even `null`.
  private static boolean isAbsent(Node node) {
    return node instanceof ScalarNode scalar && scalar.isPlain() && scalar.getValue().isEmpty();
  }

  private static int lineOf(Optional<Mark> mark) {
    return mark.map(at -> at.getLine() + 1).orElse(1);
  }
}
