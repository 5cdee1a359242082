package io.skep.adapter.history.search;

import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import java.util.Arrays;
import java.util.List;

/// Generates random items of process instances.
public record RandomItems(RandomSearch draw) {

  /// One with this number.
  ///
  /// @param instanceKey of the process instance that it belongs to, which is itself if it is one
  public Hit item(Entity entity, long id, long instanceKey) {
    var values = new Object[entity.fields().size()];
    for (Field field : entity.fields()) values[field.index()] = value(field);
    if (entity.key().type() == io.skep.domain.view.field.FieldType.KEY)
      values[entity.key().index()] = id;
    values[entity.field("processInstanceKey").index()] = instanceKey;
    if (entity == Entity.PROCESS_INSTANCE) {
      var start = (Long) values[ProcessInstanceFields.START_DATE.index()];
      var end = (Long) values[ProcessInstanceFields.END_DATE.index()];
      values[ProcessInstanceFields.DURATION.index()] =
          start == null || end == null ? null : end - start;
    }
    return new Hit(id, Arrays.asList(values));
  }

  /// Leaves some empty.
  private Object value(Field field) {
    boolean isEmpty = draw.random().nextInt(4) == 0;
    return switch (field.type()) {
      case TEXTS -> isEmpty ? List.of() : List.of(draw.text(), draw.text());
      case TEXT, JSON -> isEmpty ? null : draw.text(field);
      case CHOICE -> isEmpty ? null : draw.oneOf(field.choices());
      case KEY, INTEGER, DATE -> isEmpty ? null : (Long) draw.number(field);
      case BOOLEAN -> isEmpty ? null : (Boolean) draw.random().nextBoolean();
    };
  }
}
