package io.skep.analysis.check;

import io.skep.analysis.check.FormFields.Field;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.expression.VariableRead;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the variables that a process expects from the form of one element, but does not get.
///
/// Clients and workers can set any variable, so an unknown name alone is no warning. It also takes
/// a field that the process does not read, and that would fit in the variable's place.
final class FormUse {
  private final ProcessVariables process;
  private final String elementId;
  private final FormFields form;
  private final Collection<FormFields> allForms;
  private final Set<String> before;
  private final Set<String> after;
  private final Set<String> routing;

  /// @param allForms those of all elements of the process
  FormUse(
      ProcessVariables process,
      String elementId,
      FormFields form,
      Collection<FormFields> allForms) {
    this.process = process;
    this.elementId = elementId;
    this.form = form;
    this.allForms = allForms;
    before = process.order().before(elementId);
    after = process.order().after(elementId);
    routing = process.order().routingAfter(elementId);
  }

  List<Mismatch> mismatches() {
    List<Field> unread =
        form.fields().stream()
            .filter(Field::isEditable)
            .filter(field -> process.reads().stream().noneMatch(read -> gives(field, read)))
            .toList();
    boolean isMapped = process.hasOutputMappings(elementId);
    var found = new ArrayList<Mismatch>();
    var seen = new HashSet<List<String>>();
    for (VariableRead read : process.reads()) {
      if (!isOwnOutput(read) && !after.contains(read.elementId())) continue;
      if (!process.settersOf(read.name()).isEmpty() && !isCopiedOut(read)) continue;
      Field given = form.fields().stream().filter(each -> gives(each, read)).findAny().orElse(null);
      Field other = given != null ? null : replacementOf(read, unread);
      boolean isDropped =
          given != null && given.isEditable() && isMapped && routing.contains(read.elementId());
      if ((other == null && !isDropped) || hasOtherSource(read) || !seen.add(read.path())) continue;
      String start =
          "%s reads '%s', but ".formatted(process.readerOf(read), String.join(".", read.path()));
      String element = process.source().label(elementId);
      if (other != null)
        found.add(
            new Mismatch(
                Rule.MISSING_VARIABLE,
                read,
                other.id(),
                start
                    + "the form of %s does not set it. The form sets '%s', which the process does not read. Use the same name in both."
                        .formatted(element, other.key())));
      else if (given != null)
        found.add(
            new Mismatch(
                Rule.MISSING_VARIABLE,
                read,
                given.id(),
                start
                    + "the output mappings of %s do not pass it on from the form. Add an output mapping for it."
                        .formatted(element)));
    }
    return found;
  }

  private boolean isOwnOutput(VariableRead read) {
    return read.isInOutput() && read.elementId().equals(elementId);
  }

  /// As in an output mapping from `approved` to `approved`.
  private boolean isCopiedOut(VariableRead read) {
    return isOwnOutput(read)
        && process.settersOf(read.name()).equals(Set.of(elementId))
        && process.model().elements().stream()
            .noneMatch(each -> each.id().equals(elementId) && each.node().inputs() != null);
  }

  /// Whether the model shows that the variable exists without this form's fields.
  private boolean hasOtherSource(VariableRead read) {
    boolean isField =
        form.fields().stream().anyMatch(field -> field.path().getFirst().equals(read.name()));
    if (!isField && form.mentioned().contains(read.name())) return true;
    for (FormFields other : allForms)
      if (!other.equals(form) && other.fields().stream().anyMatch(field -> gives(field, read)))
        return true;
    return process.reads().stream()
        .filter(other -> other.name().equals(read.name()) && !isOwnOutput(other))
        .filter(other -> !routing.contains(other.elementId()))
        .map(process::elementOf)
        .anyMatch(id -> id.equals(elementId) || before.contains(id));
  }

  private @Nullable Field replacementOf(VariableRead read, List<Field> unread) {
    String name = String.join(".", read.path());
    for (Field field : unread) if (VariableTypos.isTypo(name, field.key())) return field;
    // With output mappings, a field that they do not read is lost.
    if (isOwnOutput(read)) return unread.size() == 1 && isBare(read) ? unread.getFirst() : null;
    if (!routing.contains(read.elementId()) || usesFormForRouting()) return null;
    return unread.stream().filter(field -> fits(field, read)).findFirst().orElse(null);
  }

  /// Whether the variable is not an object that the process may have had before.
  private boolean isBare(VariableRead read) {
    return read.path().size() == 1
        || form.fields().stream().anyMatch(field -> field.path().getFirst().equals(read.name()));
  }

  private boolean usesFormForRouting() {
    return process.reads().stream()
        .filter(read -> routing.contains(read.elementId()))
        .anyMatch(
            read ->
                form.fields().stream().anyMatch(field -> field.isEditable() && gives(field, read)));
  }

  private boolean fits(Field field, VariableRead read) {
    return switch (read.use()) {
      case BOOLEAN -> field.type().equals("checkbox") && isBare(read);
      case STRING -> field.options().contains(read.literal());
      // Many forms have a number that only a worker reads.
      case NUMBER -> field.type().equals("number") && form.fields().size() == 1 && !followsWorker();
      case COLLECTION, OPTIONAL, UNKNOWN -> false;
    };
  }

  private boolean followsWorker() {
    return process.model().elements().stream()
        .anyMatch(
            each ->
                (each instanceof JobTask || each instanceof CallActivity)
                    && before.contains(each.id()));
  }

  private static boolean gives(Field field, VariableRead read) {
    return Collections.indexOfSubList(read.path(), field.path()) == 0
        || Collections.indexOfSubList(field.path(), read.path()) == 0;
  }
}
