package io.skep.domain.view.note;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#NOTE].
public final class NoteFields {
  /// Only for [io.skep.domain.view.Entity].
  public static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> NOTE_KEY = FIELDS.key("noteKey", FILTER, SORT, SHOW);
  public static final ChoiceField<NoteType> TYPE =
      FIELDS.choice("type", NoteType.class, FILTER, SHOW);
  public static final TypedField<String> TEXT = FIELDS.text("text", FILTER, SHOW);

  /// A user name or a client ID. It is empty if the caller had no name.
  public static final TypedField<String> AUTHOR = FIELDS.text("author", FILTER, SHOW);

  public static final TypedField<Long> CREATION_TIME =
      FIELDS.date("creationTime", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> INCIDENT_KEY = FIELDS.key("incidentKey", FILTER, SHOW);

  /// The key that the task had at that time. It changes if a migration converts a job-based task.
  public static final TypedField<Long> USER_TASK_KEY = FIELDS.key("userTaskKey", FILTER, SHOW);

  /// Of the incident or task.
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SHOW);

  /// Of the incident or task, at that time.
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SHOW);

  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SHOW);

  private NoteFields() {}
}
