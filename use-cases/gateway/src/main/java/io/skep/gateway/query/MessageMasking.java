package io.skep.gateway.query;

import static io.skep.domain.access.MaskedVariables.MASKED_MESSAGE;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hides the messages of incidents whose failed expression names a masked variable, because FEEL's
/// warnings and failures quote values. Hits, filters and counts treat such an incident as if its
/// message were [MaskedVariables#MASKED_MESSAGE], so the caller can still find and retry it.
record MessageMasking(MaskedVariables masked) {
  /// The fields that derive from the message, with their values for a hidden one.
  private static final Map<Field, Object> REPLACEMENTS =
      Map.of(
          IncidentFields.ERROR_MESSAGE, MASKED_MESSAGE,
          IncidentFields.ERROR_PATTERN, MASKED_MESSAGE,
          IncidentFields.ERROR_CAUSE, MASKED_MESSAGE,
          IncidentFields.ERROR_HASH_CODE, (long) MASKED_MESSAGE.hashCode());

  static boolean covers(Field field) {
    return REPLACEMENTS.containsKey(field);
  }

  Hit mask(Hit incident) {
    return masked.hasAny(IncidentFields.MESSAGE_VARIABLES.of(incident))
        ? Masking.with(incident, REPLACEMENTS)
        : incident;
  }

  Condition isHidden() {
    return Masking.hasMaskedName(IncidentFields.MESSAGE_VARIABLES, masked);
  }

  Condition isShown() {
    Field key = IncidentFields.INCIDENT_KEY;
    return new Condition.Unrelated(new Condition.Related(Entity.INCIDENT, key, key, isHidden()));
  }

  /// Rewrites the comparison of a field that this class [#covers].
  Condition blind(Condition.Compare compare) {
    Object replacement = REPLACEMENTS.get(compare.field());
    return ConditionCheck.compare(replacement, compare.operator(), compare.values())
        ? new Condition.Any(List.of(compare, isHidden()))
        : Condition.all(compare, isShown());
  }

  /// Counts the incidents with hidden messages, which a tally by message leaves out.
  Tally ofHidden(Tally tally) {
    Condition hidden = Condition.all(tally.condition(), isHidden());
    return new Tally(tally.entity(), hidden, otherFields(tally), tally.distinct(), tally.bins());
  }

  /// A tally needs at least one field.
  private static List<Field> otherFields(Tally tally) {
    List<Field> others = tally.by().stream().filter(field -> !covers(field)).toList();
    return others.isEmpty() ? List.of(IncidentFields.STATE) : others;
  }

  /// Joins the groups of a tally with those of [#ofHidden].
  static List<Tally.Group> merge(Tally tally, List<Tally.Group> shown, List<Tally.Group> hidden) {
    var counts = new LinkedHashMap<List<@Nullable Object>, Long>();
    Stream.concat(shown.stream(), hidden.stream().map(group -> completed(tally, group)))
        .forEach(group -> counts.merge(group.values(), group.count(), Long::sum));
    return counts.entrySet().stream()
        .map(each -> new Tally.Group(each.getKey(), each.getValue()))
        .toList();
  }

  private static Tally.Group completed(Tally tally, Tally.Group hidden) {
    List<Field> others = otherFields(tally);
    var values = new ArrayList<@Nullable Object>();
    for (Field field : tally.by())
      values.add(
          covers(field)
              ? requireNonNull(REPLACEMENTS.get(field))
              : hidden.values().get(others.indexOf(field)));
    if (tally.bins() != null) values.add(hidden.bin());
    return new Tally.Group(values, hidden.count());
  }
}
