package io.skep.domain.engine.kernel.store;

import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.directory.Identity;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.NotStored;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.PinnedLines;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Commands and answers stay readable as long as their records keep their names and only grow at
/// their end. The files hold each as it may be in states, in logs and at other members.
class SealedFormsTest {
  private static final String DIRECTORY = "sealed-forms";

  @Test
  void shouldChangeCommandsAndAnswersOnlyByAppendingFields() {
    // given
    Map<String, String> known = PinnedLines.read(SealedFormsTest.class, DIRECTORY);

    // when
    Map<String, String> forms = forms();

    // then
    known.forEach(
        (name, form) ->
            assertTrue(
                forms.containsKey(name) && isGrownFrom(form, forms.get(name)),
                () ->
                    """
                    What was written as
                    %s %s
                    could no longer be read. Records keep their names, new fields go to the end, \
                    no other may change; enums keep their numbers."""
                        .formatted(name, form)));
    forms.entrySet().removeAll(known.entrySet());
    assertEquals(
        "",
        text(forms),
        "There are new records or fields. Write these into a new file in " + DIRECTORY);
  }

  @Test
  void shouldRefuseAnUnknownCommandAndNameIt() {
    // given
    byte[] bytes = new StateWriter().writeText("MakeCoffee").writeByte(1).toBytes();

    // when
    var failure =
        assertThrows(CorruptStateException.class, () -> Command.FORM.read(new StateReader(bytes)));

    // then
    assertEquals(
        "Expected a Command that this version knows, but it is 'MakeCoffee'", failure.getMessage());
  }

  private static Map<String, String> forms() {
    var forms = new TreeMap<String, String>();
    // Commands with others inside have messages of their own and are never kept.
    PartitionRequest.FORM.layouts().values().stream()
        .filter(not(OutboxCommand.class::isAssignableFrom))
        .forEach(record -> collect(record, forms));
    PartitionResponse.FORM.layouts().values().forEach(record -> collect(record, forms));
    return forms;
  }

  private static boolean isGrownFrom(String known, String form) {
    String fields = known.substring(0, known.length() - 1);
    return form.equals(known) || form.startsWith(fields.equals("(") ? fields : fields + ", ");
  }

  private static String text(Map<String, String> forms) {
    return forms.entrySet().stream()
        .map(form -> form.getKey() + " " + form.getValue())
        .collect(Collectors.joining("\n"));
  }

  /// With the records and enums that it consists of.
  private static void collect(Class<?> type, Map<String, String> forms) {
    if (type.isEnum()) {
      forms.put(nameOf(type), constants(type));
    } else if (type == Identity.class) {
      for (Class<?> kind : type.getPermittedSubclasses()) collect(kind, forms);
    } else if (type.isRecord() && forms.put(nameOf(type), RecordForm.of(type).toString()) == null) {
      for (RecordComponent component : type.getRecordComponents())
        if (!component.isAnnotationPresent(NotStored.class))
          collectInside(component.getGenericType(), forms);
    }
  }

  private static void collectInside(Type type, Map<String, String> forms) {
    if (type instanceof ParameterizedType list)
      collectInside(list.getActualTypeArguments()[0], forms);
    else if (type instanceof Class<?> c) collect(c, forms);
  }

  /// Nested types are stored without their names, so their names only need to be unique here.
  private static String nameOf(Class<?> type) {
    if (PartitionRequest.FORM.layouts().containsValue(type)
        || PartitionResponse.FORM.layouts().containsValue(type)) return type.getSimpleName();
    return type.getName().substring(type.getPackageName().length() + 1);
  }

  private static String constants(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(Numbered.class::cast)
        .sorted(Comparator.comparingInt(Numbered::number))
        .map(constant -> "%d %s".formatted(constant.number(), constant))
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
