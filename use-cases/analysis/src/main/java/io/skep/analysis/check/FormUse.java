package io.skep.analysis.check;

import io.skep.analysis.check.FormFields.Field;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.expression.VariableRead;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the variables that a process expects from the form of one element, but does not get.
///
/// Clients and workers can set any variable, so an unknown name alone is no warning. It also takes
/// a field that the process does not read, and that would fit in the variable's place, or a field
/// of the deployed version that is gone.
final class FormUse {
  private final ProcessVariables process;
  private final String elementId;
  private final FormFields form;
  private final Collection<FormFields> allForms;
  private final Set<String> before;
  private final Set<String> after;
  private final Set<String> routing;
  private final boolean routesByForm;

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
    routesByForm = usesFormForRouting();
  }

  /// @param former the fields of the form's default version; empty if that is not known
  List<Mismatch> mismatches(List<Field> former) {
    List<Field> unread =
        form.fields().stream()
            .filter(Field::isEditable)
            .filter(field -> process.reads().stream().noneMatch(read -> gives(field, read)))
            .toList();
    var found = new LinkedHashMap<List<String>, Mismatch>();
    var withOtherSource = new HashSet<List<String>>();
    for (VariableRead read : process.reads()) {
      if (!isOwnOutput(read) && !after.contains(read.elementId())) continue;
      if (!process.settersOf(read.name()).isEmpty() && !isCopiedOut(read)) continue;
      if (found.containsKey(read.path()) || withOtherSource.contains(read.path())) continue;
      Mismatch mismatch = mismatchOf(read, unread, former);
      if (mismatch == null) continue;
      if (hasOtherSource(read)) withOtherSource.add(read.path());
      else found.put(read.path(), mismatch);
    }
    return List.copyOf(found.values());
  }

  private @Nullable Mismatch mismatchOf(VariableRead read, List<Field> unread, List<Field> former) {
    for (Field field : form.fields()) {
      if (!gives(field, read)) continue;
      boolean isDropped =
          field.isEditable()
              && process.hasOutputMappings(elementId)
              && routing.contains(read.elementId());
      return isDropped
          ? mismatch(
              read,
              field.id(),
              "the output mappings of %s do not pass it on from the form. Add an output mapping for it.",
              "")
          : null;
    }
    Field other = replacementOf(read, unread);
    if (other != null)
      return mismatch(
          read,
          other.id(),
          "the form of %s does not set it. The form sets '%s', which the process does not read. Use the same name in both.",
          other.key());
    for (Field field : former)
      if (field.isEditable() && gives(field, read))
        return mismatch(
            read,
            field.id(),
            "the form of %s no longer sets it. Its deployed version has the field '%s'. Restore the field, or change the process.",
            field.key());
    return null;
  }

  /// @param format of the element's name and the key
  private Mismatch mismatch(VariableRead read, String fieldId, String format, String key) {
    String message =
        "%s reads '%s', but %s"
            .formatted(
                process.readerOf(read),
                String.join(".", read.path()),
                format.formatted(process.source().label(elementId), key));
    return new Mismatch(Rule.MISSING_VARIABLE, read, fieldId, message);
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
    if (!routing.contains(read.elementId()) || routesByForm) return null;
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
