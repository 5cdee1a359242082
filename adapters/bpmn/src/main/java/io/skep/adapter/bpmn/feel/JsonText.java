package io.skep.adapter.bpmn.feel;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.TextBuilder;
import java.util.Arrays;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValString;

/// A value within a JSON object, read when an expression looks into it. Goes into results as it is.
final class JsonText {
  /// The object that has it as a member; `null` if it is a whole variable.
  private final JsonObject object;

  private final int member;

  /// `null` if it is used by only one evaluation.
  private final ParsedVariable owner;

  private byte[] json;
  private Val value;

  /// `null` unless it has an owner, and was read as a list.
  private JsonList list;

  private Object paidBy;

  /// Whether a string is written as it was read; `null` until that is known.
  private Boolean isVerbatim;

  JsonText(JsonObject object, int member, ParsedVariable owner) {
    this.object = object;
    this.member = member;
    this.owner = owner;
  }

  JsonText(byte[] json, ParsedVariable owner) {
    this(null, 0, owner);
    this.json = json;
  }

  /// A list that the current evaluation has paid for.
  JsonText(JsonList list, ParsedVariable owner) {
    this(list.json(), owner);
    this.list = list;
    this.value = list.value();
    markAsPaid();
  }

  /// Canonical text, not to be written to.
  byte[] json() {
    if (json == null) json = object.value(member);
    return json;
  }

  /// The length of the text in bytes.
  int length() {
    return json == null ? object.length(member) : json.length;
  }

  void appendTo(TextBuilder to) {
    if (json == null) object.appendValueTo(to, member);
    else to.append(json);
  }

  @SuppressWarnings("ReferenceEquality") // evaluations have only an identity
  Val value() {
    if (owner == null) {
      if (value == null) value = JsonValues.read(json());
    } else if (paidBy != owner.evaluation()) {
      if (list != null) list.payAgain();
      else if (value == null) parse();
      markAsPaid();
    }
    return value;
  }

  private void parse() {
    if (json()[0] == '[') list = JsonList.read(json, owner);
    value = list != null ? list.value() : JsonValues.read(json, owner);
    if (value instanceof ValString) owner.grow(json.length);
  }

  private void markAsPaid() {
    paidBy = owner.evaluation();
    Budget budget = Budget.current();
    if (budget == null || json.length < JsonObject.LARGE_BYTES) return;
    if (list != null) budget.noteSource(list.value().itemsAsSeq().head(), this);
    else if (value instanceof ValString) budget.noteSource(value, this);
  }

  JsonList list() {
    return list;
  }

  /// Whether this is the text of that very string, as it would be written.
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  boolean isTextOf(ValString string) {
    if (string != value) return false;
    if (isVerbatim == null) isVerbatim = Arrays.equals(json, Json.quote(string.value()));
    return isVerbatim;
  }

  /// Warnings quote contexts with their values.
  @Override
  public String toString() {
    return value().toString();
  }
}
