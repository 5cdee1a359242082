package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.MessageState;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#MESSAGE].
public final class MessageFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> MESSAGE_KEY = FIELDS.key("messageKey", FILTER, SORT, SHOW);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);

  /// Empty if the message is for no particular instance.
  public static final TypedField<String> CORRELATION_KEY =
      FIELDS.text("correlationKey", FILTER, SORT, SHOW);

  public static final TypedField<String> MESSAGE_ID = FIELDS.text("messageId", FILTER, SORT, SHOW);
  public static final ChoiceField<MessageState> STATE =
      FIELDS.choice("state", MessageState.class, FILTER, SORT, SHOW);

  /// In milliseconds.
  public static final TypedField<Long> TIME_TO_LIVE =
      FIELDS.integer("timeToLive", FILTER, SORT, SHOW);

  public static final TypedField<Long> PUBLISH_DATE =
      FIELDS.date("publishDate", FILTER, SORT, SHOW);

  /// The end of its time to live.
  public static final TypedField<Long> DEADLINE = FIELDS.date("deadline", FILTER, SORT, SHOW);

  /// When the message left the buffer; absent while it is buffered.
  public static final TypedField<Long> END_DATE = FIELDS.date("endDate", FILTER, SORT, SHOW);

  /// The processes that the message was correlated to. Each process receives it at most once.
  public static final TypedField<List<String>> PROCESS_DEFINITION_IDS =
      FIELDS.texts("processDefinitionIds", FILTER, SHOW);

  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// Counts the messages of a partition as they end; the lowest are dropped first.
  public static final TypedField<Long> END_NUMBER = FIELDS.integer("endNumber");

  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  private MessageFields() {}
}
