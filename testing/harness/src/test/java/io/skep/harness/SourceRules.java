package io.skep.harness;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Finds in the source of a test what should be left to the harness.
final class SourceRules {
  static final String NOT_POLLING = "// Not polling:";

  private static final Pattern SLEEP = Pattern.compile("\\b(sleep|pause|parkNanos)\\b");
  private static final Pattern CLOCK =
      Pattern.compile("\\b(nanoTime|currentTimeMillis|Instant\\.now)\\(");

  /// A source without any of these cannot poll. They are found much faster than the patterns.
  private static final List<String> WORDS_OF_WAITING =
      List.of("sleep(", "pause(", "parkNanos(", "nanoTime(", "currentTimeMillis(", "Instant.now(");

  private static final List<String> WORDS_OF_STARTING = List.of("Embedded", "Process.of(");
  private static final Pattern BROKER_IN_JVM =
      Pattern.compile(
          "\\bEmbeddedBroker(\\.|::)start\\b|new EmbeddedProcess\\(|\\bProcess\\.of\\(");
  private static final Pattern LAUNCHER = Pattern.compile("bin/skep\"|skep\\.jar\"");
  private static final Set<Tree.Kind> LOOPS =
      Set.of(
          Tree.Kind.WHILE_LOOP,
          Tree.Kind.DO_WHILE_LOOP,
          Tree.Kind.FOR_LOOP,
          Tree.Kind.ENHANCED_FOR_LOOP);
  private static final Set<Tree.Kind> COMPARISONS =
      Set.of(
          Tree.Kind.LESS_THAN,
          Tree.Kind.LESS_THAN_EQUAL,
          Tree.Kind.GREATER_THAN,
          Tree.Kind.GREATER_THAN_EQUAL);

  private SourceRules() {}

  static boolean startsSkep(String source) {
    return (WORDS_OF_STARTING.stream().anyMatch(source::contains)
            && BROKER_IN_JVM.matcher(source).find())
        || (source.contains("new ProcessBuilder(") && LAUNCHER.matcher(source).find());
  }

  /// Whether a line of the source is a comment that starts with the marker and gives a reason.
  static boolean hasMarker(String source, String marker) {
    return source.contains(marker) && source.lines().anyMatch(line -> isMarker(line, marker));
  }

  private static boolean isMarker(String line, String marker) {
    return line.strip().startsWith(marker + " ");
  }

  /// Returns `NAME:LINE` for each loop that sleeps or checks a deadline, unless a comment directly
  /// above it starts with [#NOT_POLLING]. A loop that always makes the same number of rounds does
  /// not poll.
  ///
  /// @param sources the text of each source by its name
  static List<String> pollingLoops(Map<String, String> sources) throws IOException {
    var files = new ArrayList<JavaFileObject>();
    sources.forEach(
        (name, text) -> {
          if (WORDS_OF_WAITING.stream().anyMatch(text::contains))
            files.add(SimpleJavaFileObject.forSource(URI.create("string:///" + name), text));
        });
    var loops = new ArrayList<String>();
    if (files.isEmpty()) return loops;
    // One task parses all files, because creating a task takes longer than parsing a file.
    var compiler = ToolProvider.getSystemJavaCompiler();
    var task = (JavacTask) compiler.getTask(null, null, null, null, null, files);
    SourcePositions positions = Trees.instance(task).getSourcePositions();
    for (CompilationUnitTree unit : task.parse()) {
      String name = unit.getSourceFile().toUri().getPath().substring(1);
      for (Tree tree : descendants(unit, true)) {
        if (!polls(tree)) continue;
        long line = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, tree));
        if (!isExcepted(sources.get(name), line)) loops.add(name + ":" + line);
      }
    }
    return loops;
  }

  private static boolean isExcepted(String source, long line) {
    return source.lines().limit(line - 1).toList().reversed().stream()
        .takeWhile(above -> above.strip().startsWith("//"))
        .anyMatch(above -> isMarker(above, NOT_POLLING));
  }

  private static boolean polls(Tree tree) {
    if (!LOOPS.contains(tree.getKind())) return false;
    List<Tree> parts = descendants(tree, false);
    boolean exitsEarly =
        parts.stream().anyMatch(part -> part instanceof BreakTree || part instanceof ReturnTree);
    return (exitsEarly || !isCounted(tree)) && parts.stream().anyMatch(SourceRules::waits);
  }

  private static boolean isCounted(Tree loop) {
    return loop instanceof EnhancedForLoopTree
        || (loop instanceof ForLoopTree counting
            && counting.getCondition() instanceof BinaryTree bound
            && COMPARISONS.contains(bound.getKind())
            && !waits(bound));
  }

  private static boolean waits(Tree tree) {
    if (tree instanceof MethodInvocationTree call) {
      String method = call.getMethodSelect().toString();
      if (method.matches(".*\\.is(Before|After)")) return CLOCK.matcher(call.toString()).find();
      if (method.equals("Pace.pause")) return true;
      return !call.getArguments().isEmpty()
          && SLEEP.matcher(method.substring(method.lastIndexOf('.') + 1)).matches();
    }
    return COMPARISONS.contains(tree.getKind()) && CLOCK.matcher(tree.toString()).find();
  }

  private static List<Tree> descendants(Tree root, boolean entersLambdas) {
    var found = new ArrayList<Tree>();
    root.accept(
        new TreeScanner<Void, Void>() {
          @Override
          public Void scan(Tree tree, Void unused) {
            if (tree == null) return null;
            if (!entersLambdas && tree instanceof LambdaExpressionTree) return null;
            found.add(tree);
            return super.scan(tree, null);
          }
        },
        null);
    return found;
  }
}
