package io.skep.adapter.bpmn.feel;

import io.skep.domain.json.JsonObject;
import java.util.HashMap;
import org.camunda.feel.context.Context;
import org.camunda.feel.context.FunctionProvider;
import org.camunda.feel.context.VariableProvider;
import scala.Option;
import scala.Tuple2;
import scala.collection.Iterable;
import scala.collection.immutable.List;
import scala.collection.immutable.Map;
import scala.collection.immutable.TreeSeqMap;
import scala.collection.mutable.ListBuffer;

/// A JSON object as FEEL sees it: a context whose entries are read when they are asked for.
final class JsonMembers implements Context, VariableProvider {
  /// From so many members on, an object that is used again gets an index.
  private static final int INDEXED_MEMBERS = 32;

  private final byte[] json;

  /// `null` if it is used by only one evaluation.
  private final ParsedVariable owner;

  private Object paidBy;
  private HashMap<String, Integer> index;

  /// Split when the first entry is asked for: many objects are only passed on.
  private JsonObject object;

  /// Those of its members that were asked for: what is read once stays read.
  private JsonText[] members;

  JsonMembers(byte[] json, ParsedVariable owner) {
    this.json = json;
    this.owner = owner;
  }

  /// The whole object. Not to be written to.
  byte[] json() {
    return json;
  }

  @SuppressWarnings("ReferenceEquality") // evaluations have only an identity
  private JsonObject object() {
    Object evaluation = owner == null ? this : owner.evaluation();
    if (paidBy == evaluation) return object;
    if (object == null) split();
    else if (index == null && object.size() >= INDEXED_MEMBERS) buildIndex();
    paidBy = evaluation;
    Budget.keepRead(json.length, object.size());
    return object;
  }

  private void split() {
    JsonObject parts = JsonObject.ofCanonical(json);
    members = new JsonText[parts.size()];
    object = parts;
    if (owner != null) owner.grow(Budget.bytesToRead(json.length, parts.size()));
  }

  private void buildIndex() {
    HashMap<String, Integer> places = HashMap.newHashMap(object.size());
    for (int i = 0; i < object.size(); i++) places.put(object.name(i), i);
    index = places;
    owner.grow((long) Budget.ENTRY_BYTES * object.size());
  }

  private JsonText member(int i) {
    if (members[i] == null) members[i] = new JsonText(object, i, owner);
    return members[i];
  }

  @Override
  public VariableProvider variableProvider() {
    return this;
  }

  @Override
  public FunctionProvider functionProvider() {
    return FunctionProvider.EmptyFunctionProvider$.MODULE$;
  }

  @Override
  public Option<Object> getVariable(String name) {
    JsonObject parts = object();
    int i = index == null ? parts.indexOf(name) : index.getOrDefault(name, -1);
    return i < 0 ? Option.empty() : Option.apply(member(i));
  }

  /// A list, for FEEL tells an empty one from others by its class.
  @Override
  public Iterable<String> keys() {
    var names = new ListBuffer<String>();
    for (int i = 0; i < object().size(); i++) names.addOne(object().name(i));
    List<String> list = names.toList();
    return list;
  }

  /// In the order of the object, which functions that add entries keep.
  @Override
  public Map<String, Object> getVariables() {
    var variables = TreeSeqMap.<String, Object>newBuilder();
    for (int i = 0; i < object().size(); i++) {
      variables.addOne(new Tuple2<>(object().name(i), member(i)));
    }
    return variables.result();
  }
}
