package io.skep.devtools.scenario;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/// Measures a YAML text before anything is built from it, and stops at the first excess. An alias
/// counts as what it stands for, because a few lines of aliases can expand to billions of values.
final class YamlLimits {
  /// Variables can have 1,000 levels, and the keys of a scenario add a few.
  static final int MAX_DEPTH = 1_010;

  static final int MAX_VALUES = 2_000_000;
  static final int MAX_BYTES = 32 << 20;

  /// Heap for a character of the file, in the buffers of the parser.
  private static final int CHARACTER_BYTES = 9;

  /// Heap for a node of the parser with its marks.
  private static final int WRITTEN_NODE_BYTES = 230;

  /// Heap for a [YamlValue] or its key.
  private static final int EXPANDED_NODE_BYTES = 60;

  /// How often a text is copied on its way into a variable.
  private static final int COPIES = 7;

  /// @param nodes values and keys
  private record Size(long values, long nodes, long bytes) {}

  /// A list or map that has not ended.
  private static final class Open {
    final NodeEvent start;
    final Size before;
    int children;

    Open(NodeEvent start, Size before) {
      this.start = start;
      this.before = before;
    }
  }

  /// Of an anchor whose collection has not ended: an alias within it has no end.
  private static final Size ENDLESS = new Size(-1, 0, 0);

  private final Map<String, Size> anchors = new HashMap<>();
  private final Deque<Open> open = new ArrayDeque<>();
  private long values;
  private long nodes;
  private long bytes;
  private long writtenNodes;

  private YamlLimits() {}

  /// @throws MalformedScenario if the text exceeds a limit, or would not fit into the heap
  /// @throws RuntimeException as the library does for malformed YAML
  static void check(String text, LoadSettings settings, long heapBytes) {
    checkHeap((long) CHARACTER_BYTES * text.length(), heapBytes);
    var size = new YamlLimits();
    for (Event event : new Parse(settings).parseString(text)) {
      // Composing stops at the same alias, and reports it.
      if (event instanceof AliasEvent alias && !size.anchors.containsKey(nameOf(alias))) break;
      size.add(event);
      size.checkAt(event);
    }
    checkHeap(
        WRITTEN_NODE_BYTES * size.writtenNodes
            + EXPANDED_NODE_BYTES * size.nodes
            + Math.max((long) CHARACTER_BYTES * text.length(), text.length() + COPIES * size.bytes),
        heapBytes);
  }

  /// @throws MalformedScenario unless the heap has room for so many bytes
  static void checkHeap(long neededBytes, long heapBytes) {
    long usableBytes = heapBytes / 100 * 85;
    if (neededBytes <= usableBytes) return;
    throw new MalformedScenario(
        1,
        "Reading the file needs about %2$d MB of memory, and %1$d MB are available. Split the file, or increase SKEP_MEMORY"
            .formatted(usableBytes >> 20, (neededBytes >> 20) + 1));
  }

  private void add(Event event) {
    if (event instanceof CollectionEndEvent) {
      Open ended = open.pop();
      Size before = ended.before;
      define(
          ended.start,
          new Size(values - before.values(), nodes - before.nodes(), bytes - before.bytes()));
    }
    if (!(event instanceof NodeEvent node)) return;
    Open parent = open.peek();
    boolean isKey =
        parent != null && parent.children++ % 2 == 0 && parent.start instanceof MappingStartEvent;
    Size size = new Size(1, 1, event instanceof ScalarEvent text ? bytesOf(text.getValue()) : 0);
    if (node instanceof AliasEvent alias) size = anchors.getOrDefault(nameOf(alias), size);
    else define(node, node instanceof CollectionStartEvent ? ENDLESS : size);
    if (size.equals(ENDLESS)) throw tooDeep(lineOf(event));
    if (node instanceof CollectionStartEvent)
      open.push(new Open(node, new Size(values, nodes, bytes)));
    values += isKey && node instanceof ScalarEvent ? 0 : size.values();
    nodes += size.nodes();
    bytes += size.bytes();
    writtenNodes++;
  }

  private void define(NodeEvent node, Size size) {
    node.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), size));
  }

  private static String nameOf(AliasEvent alias) {
    return alias.getAlias().getValue();
  }

  /// In UTF-8, with the six characters that JSON needs for a control character.
  private static long bytesOf(String text) {
    long count = 0;
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (unit < ' ') count += unit == '\n' || unit == '\r' || unit == '\t' ? 1 : 6;
      else if (unit < 0x80) count++;
      else count += unit < 0x800 || Character.isSurrogate(unit) ? 2 : 3;
    }
    return count;
  }

  private void checkAt(Event event) {
    if (open.size() <= MAX_DEPTH + 1 && values <= MAX_VALUES && bytes <= MAX_BYTES) return;
    int line = lineOf(event);
    if (open.size() > MAX_DEPTH + 1) throw tooDeep(line);
    throw new MalformedScenario(
        line,
        "The file has more than %s. An alias counts as what it stands for"
            .formatted(values > MAX_VALUES ? MAX_VALUES + " values" : (MAX_BYTES >> 20) + " MiB"));
  }

  private static int lineOf(Event event) {
    return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }

  static MalformedScenario tooDeep(int line) {
    return new MalformedScenario(line, "Use at most %d levels of nesting".formatted(MAX_DEPTH));
  }
}
