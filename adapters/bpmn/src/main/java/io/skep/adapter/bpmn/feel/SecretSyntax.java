package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.process.job.secret.SecretReferences;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.expression.Expression;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.For;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.Ref;
import scala.jdk.javaapi.CollectionConverters;

/// Finds `camunda.secrets.NAME` in the source of an input mapping, and where it must not stand.
public final class SecretSyntax {
  private final Set<String> problems = new LinkedHashSet<>();
  private boolean hasReference;

  /// What lies around a part of the expression.
  private record Around(boolean isInList, boolean isInChoice, boolean isInChosenContext) {}

  private SecretSyntax(Expression source) {
    if (!mayHaveReference(source.text())) return;
    if (source instanceof ParsedFeel feel)
      visit(feel.syntax().expression(), new Around(false, false, false));
    else literal(source.text());
  }

  /// Whether a source is worth a closer look, for which FEEL has to be loaded.
  public static boolean mayHaveReference(String source) {
    return source.contains(SecretTrail.ROOT) && source.contains("secrets");
  }

  /// Why a source is not deployed; empty if it is.
  public static List<String> problemsOf(Expression source) {
    return List.copyOf(new SecretSyntax(source).problems);
  }

  static boolean hasReference(Expression source) {
    return mayHaveReference(source.text()) && new SecretSyntax(source).hasReference;
  }

  private void visit(Object node, Around around) {
    if (node instanceof ConstString text) literal(text.value());
    if (node instanceof Ref ref) reference(CollectionConverters.asJava(ref.names()), around);
    var within =
        new Around(
            around.isInList() || node instanceof ConstList || node instanceof For,
            around.isInChoice() || node instanceof If,
            around.isInChosenContext() || (around.isInChoice() && node instanceof ConstContext));
    // A list of operands is walked item by item, so the depth is that which the grammar allows.
    for (Object part : SyntaxWalk.parts(node)) visit(part, within);
  }

  private void literal(String text) {
    for (SecretSlot slot : SecretReferences.within(text)) {
      String name = slot.name().contains("-") ? "`%s`".formatted(slot.name()) : slot.name();
      problems.add(
          "Expected secret '%s' to be named by an expression, but it stands in a text, where it is not filled in. Write =camunda.secrets.%s without quotes, and join it to texts by +"
              .formatted(slot.name(), name));
    }
  }

  private void reference(List<String> path, Around around) {
    if (path.size() != 3 || !path.get(0).equals(SecretTrail.ROOT) || !path.get(1).equals("secrets"))
      return;
    hasReference = true;
    String name = path.getLast();
    if (!SecretReferences.isName(name))
      problems.add(
          "Expected the name of a secret to have up to %d letters, digits, '_', '-' and '.', and no '.' first, but it is '%s'"
              .formatted(SecretReferences.MAX_NAME, name));
    if (around.isInList())
      problems.add(
          "Expected secret '%s' to be the value of a variable or of an entry in a context, but it stands in a list"
              .formatted(name));
    if (around.isInChosenContext())
      problems.add(
          "Expected secret '%s' to have one place, but it stands in a context behind 'if'. Put the 'if' into the entry: {key: if ... then ... else ...}"
              .formatted(name));
  }
}
