package io.skep.adapter.export.typed;

import io.camunda.zeebe.protocol.record.RecordType;
import io.camunda.zeebe.protocol.record.ValueType;
import io.camunda.zeebe.protocol.record.ValueTypeMapping;
import io.camunda.zeebe.protocol.record.intent.Intent;
import io.skep.adapter.export.stream.RecordKind;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The types of a record, as constants of the protocol's enums.
///
/// @param valueType [ValueType#SBE_UNKNOWN] if the protocol lacks the type
/// @param intent [Intent#UNKNOWN] if the protocol lacks the intent
/// @param valueClass the interface of the record's value
public record RecordTypes(
    RecordType recordType, ValueType valueType, Intent intent, Class<?> valueClass) {
  private static final Map<Names, RecordTypes> KNOWN = new ConcurrentHashMap<>();

  /// Value types whose interfaces refer to classes in a jar that is not under the Apache licence,
  /// and cannot be loaded without it.
  private static final Set<String> WITHOUT_CLASSES =
      Set.of("GROUP", "ROLE", "TENANT", "AUTHORIZATION");

  /// A cache in front of [#KNOWN], indexed by a hash of the names. Entries are immutable, so
  /// threads may safely overwrite each other's.
  private static final @Nullable Entry[] RECENT = new Entry[1024];

  private record Names(RecordKind kind, String valueType, String intent) {}

  private record Entry(RecordKind kind, String valueType, String intent, RecordTypes types) {}

  public static RecordTypes of(RecordKind kind, String valueType, String intent) {
    int place = Math.floorMod(31 * valueType.hashCode() + intent.hashCode(), RECENT.length);
    Entry recent = RECENT[place];
    if (recent != null
        && recent.kind == kind
        && recent.valueType.equals(valueType)
        && recent.intent.equals(intent)) return recent.types;
    RecordTypes types =
        KNOWN.computeIfAbsent(new Names(kind, valueType, intent), RecordTypes::read);
    RECENT[place] = new Entry(kind, valueType, intent, types);
    return types;
  }

  private static RecordTypes read(Names names) {
    RecordType recordType = RecordType.valueOf(names.kind.name());
    var unknown =
        new RecordTypes(recordType, ValueType.SBE_UNKNOWN, Intent.UNKNOWN, UnknownValue.class);
    if (WITHOUT_CLASSES.contains(names.valueType)) return unknown;
    ValueType valueType;
    try {
      valueType = ValueType.valueOf(names.valueType);
    } catch (IllegalArgumentException e) {
      return unknown;
    }
    var mapping = ValueTypeMapping.get(valueType);
    Intent intent = Intent.UNKNOWN;
    for (Enum<?> constant : mapping.getIntentClass().getEnumConstants())
      if (constant.name().equals(names.intent)) intent = (Intent) constant;
    return new RecordTypes(recordType, valueType, intent, mapping.getValueClass());
  }

  /// Whether the protocol has this value type and this intent.
  public boolean isKnown() {
    return valueType != ValueType.SBE_UNKNOWN && !Intent.UNKNOWN.equals(intent);
  }
}
