package io.skep.harness;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Finds in the source of a test what should be left to the harness.
final class SourceRules {
  private static final Pattern SLEEP = Pattern.compile("\\b(sleep|pause|parkNanos)\\b");
  private static final Pattern CLOCK =
      Pattern.compile("\\b(nanoTime|currentTimeMillis|Instant\\.now)\\(");

  /// A source without any of these cannot poll. They are found much faster than the patterns.
  private static final List<String> WORDS_OF_WAITING =
      List.of("sleep(", "pause(", "parkNanos(", "nanoTime(", "currentTimeMillis(", "Instant.now(");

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
    return BROKER_IN_JVM.matcher(source).find()
        || (source.contains("new ProcessBuilder(") && LAUNCHER.matcher(source).find());
  }

  /// Returns the names of the methods with a loop that sleeps or checks a deadline. A loop that
  /// always makes the same number of rounds does not poll.
  static Set<String> pollingMethods(String source) throws IOException {
    var methods = new TreeSet<String>();
    if (WORDS_OF_WAITING.stream().noneMatch(source::contains)) return methods;
    var file = SimpleJavaFileObject.forSource(URI.create("string:///Source.java"), source);
    var compiler = ToolProvider.getSystemJavaCompiler();
    var task = (JavacTask) compiler.getTask(null, null, null, null, null, List.of(file));
    for (Tree unit : task.parse())
      for (Tree tree : descendants(unit, true))
        if (tree instanceof MethodTree method
            && descendants(method, true).stream().anyMatch(SourceRules::polls))
          methods.add(method.getName().toString());
    return methods;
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
