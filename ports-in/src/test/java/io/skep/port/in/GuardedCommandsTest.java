package io.skep.port.in;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.MaskGuard.Overwrite;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Every command that can carry variables passes them through the guard, or is listed here with the
/// reason why it need not.
class GuardedCommandsTest {
  private static final MaskedVariables PERSONAL = new MaskedVariables(List.of("email", "*Iban"));

  /// Only partitions create these, from variables that have passed the guard or are stored.
  private static final Set<String> OF_PARTITIONS =
      Set.of(
          "AnswerClaim",
          "CatchJobError",
          "ClaimBusinessId",
          "CompleteElement",
          "ContinueAdHoc",
          "ContinueListeners",
          "ContinueTask",
          "CorrelateAwaited",
          "CorrelateMessage",
          "DistributeSignal",
          "EnterElement",
          "EnterEvent",
          "ParkedCommand",
          "ReachListeners",
          "ReceiveMessages",
          "ReceiveQueuedSignal",
          "RefuseMessage",
          "SetJobVariables",
          "StartNotification",
          "TakeMessage",
          "TakeOverMessage",
          "TakeOverQueued",
          "TakeOverSubscription");

  /// Put around a command after it has passed the guard.
  private static final Set<String> OUTER_ENVELOPES =
      Set.of(
          "AttributedCommand",
          "IdempotentCommand",
          "NumberedCommand",
          "PermittedCommand",
          "RestrictedCommand");

  /// Their objects are not stored as variables of an instance.
  private static final Set<String> WITHOUT_VARIABLES =
      Set.of(
          "CreateClusterVariable",
          "UpdateClusterVariable",
          "DistributeClusterVariable",
          "DistributeClusterVariableDeletion",
          "CreateDocument",
          "EvaluateExpression",
          "UpdateUserTask");

  /// Refused as a whole, by [MaskGuard#maskedIn].
  private static final Set<String> IMPORTS = Set.of("ImportInstance");

  private static final Set<String> REPLACE_NOTHING =
      Set.of(
          "CreateProcessInstance",
          "RestartProcessInstance",
          "EvaluateConditional",
          "EvaluateDecision");

  @Test
  void shouldNotLetAnyCommandStoreTheMask() {
    assertEquals(exempt(), unguarded(Overwrite.ALLOW, "{'email':'[masked]','note':1}"));
  }

  @Test
  void shouldNotLetAnyCommandOverwriteMaskedVariablesIfValuesAreIgnored() {
    Set<String> expected = exempt();
    expected.addAll(REPLACE_NOTHING);

    assertEquals(expected, unguarded(Overwrite.IGNORE, "{'email':null,'note':1}"));
  }

  @Test
  void shouldRefuseAValueIfValuesAreRejected() {
    var guard = new MaskGuard(PERSONAL, Overwrite.REJECT);

    var refusal =
        assertThrows(QueryRejectedException.class, () -> guard.filter(json("{'payerIban':null}")));

    assertEquals(Rejection.Reason.FORBIDDEN, refusal.reason());
    assertTrue(String.valueOf(refusal.getMessage()).contains("'payerIban'"));
    assertEquals(json("{'note':1}"), guard.filter(json("{'note':1,'email':'[masked]'}")));
  }

  @Test
  void shouldRefuseTheMaskInsideAPersonalValueOnly() {
    var guard = new MaskGuard(PERSONAL, Overwrite.ALLOW);
    for (String value : List.of("['[masked]']", "{'a':1,'b':{'c':[2,'[masked]']}}")) {
      var refusal =
          assertThrows(
              QueryRejectedException.class, () -> guard.filter(json("{'email':" + value + "}")));
      assertEquals(Rejection.Reason.INVALID_ARGUMENT, refusal.reason());
    }
    JsonObject fine = json("{'note':['[masked]'],'email':{'[masked]':'not [masked]'}}");

    assertSame(fine, guard.filter(fine));
    assertNull(guard.maskedIn(fine));
    assertEquals(
        "email", guard.maskedIn(json("{'children':[{'variables':{'email':'[masked]'}}]}")));
  }

  @Test
  void shouldSkipTheMaskOfAMappedCopyUnlessTheSenderSeesValues() {
    var guard = new MaskGuard(PERSONAL, Overwrite.ALLOW);
    JsonObject sent = json("{'account':'[masked]','note':1}");

    assertEquals(json("{'note':1}"), guard.filter(sent));
    assertEquals(json("{'note':1,'account':7}"), guard.replacement(json("{'account':7}"), sent));
    assertSame(sent, guard.allowingOverwrite().filter(sent));
    assertSame(sent, MaskGuard.NONE.filter(sent));
  }

  private static Set<String> exempt() {
    var all = new TreeSet<>(OF_PARTITIONS);
    all.addAll(OUTER_ENVELOPES);
    all.addAll(WITHOUT_VARIABLES);
    all.addAll(IMPORTS);
    return all;
  }

  /// The commands that, with these variables in every place, do not become the same command with
  /// only `note` in these places.
  private static Set<String> unguarded(Overwrite overwrite, String variables) {
    TenantScope scope = TenantScope.OFF.guarding(new MaskGuard(PERSONAL, overwrite));
    var names = new TreeSet<String>();
    Command.FORM
        .records()
        .forEach(
            (name, type) -> {
              if (!carriesObjects(type, new HashSet<>())) return;
              if (exempt().contains(name)) {
                names.add(name);
                return;
              }
              var sent = (Command) new Samples(json(variables)).of(type);
              Object expected = new Samples(json("{'note':1}")).of(type);
              if (!expected.equals(scope.withoutMasks(sent))) names.add(name);
            });
    return names;
  }

  private static boolean carriesObjects(Type type, Set<Type> seen) {
    if (type instanceof ParameterizedType list)
      return carriesObjects(list.getActualTypeArguments()[0], seen);
    Class<?> plain = (Class<?>) type;
    if (plain == JsonObject.class) return true;
    if (!seen.add(plain)) return false;
    if (plain.isSealed())
      return Arrays.stream(plain.getPermittedSubclasses())
          .anyMatch(each -> carriesObjects(each, seen));
    return plain.isRecord()
        && Arrays.stream(plain.getRecordComponents())
            .anyMatch(each -> carriesObjects(each.getGenericType(), seen));
  }

  /// Gives each component another value, so that a copy that mixes two up is noticed.
  private static final class Samples {
    private final JsonObject variables;
    private int count;

    Samples(JsonObject variables) {
      this.variables = variables;
    }

    Object of(Type type) {
      if (type instanceof ParameterizedType list)
        return List.of(of(list.getActualTypeArguments()[0]));
      Class<?> plain = (Class<?>) type;
      count++;
      if (plain == JsonObject.class) return variables;
      if (plain == Command.class) return of(SetVariables.class);
      if (plain == String.class) return "text" + count;
      if (plain == long.class || plain == Long.class) return (long) count;
      if (plain == int.class || plain == Integer.class) return count;
      if (plain == boolean.class) return count % 2 == 0;
      if (plain.isEnum()) return plain.getEnumConstants()[0];
      return record(plain);
    }

    private Object record(Class<?> type) {
      RecordComponent[] parts = type.getRecordComponents();
      var values = new ArrayList<>();
      // A listener's corrections are attributes of its task.
      for (RecordComponent part : parts)
        values.add(
            part.getName().equals("corrections")
                ? json("{'priority':1}")
                : of(part.getGenericType()));
      try {
        return type.getConstructor(
                Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
            .newInstance(values.toArray());
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("Expected to build a " + type, e);
      }
    }
  }

  private static JsonObject json(String text) {
    return JsonObject.parse(text.getBytes(UTF_8));
  }
}
