package io.skep.adapter.bpmn.feel;

import io.skep.domain.json.JsonReader;
import java.util.Arrays;
import org.camunda.feel.impl.DefaultValueMapper;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.valuemapper.ValueMapper;
import scala.collection.immutable.Vector;
import scala.collection.immutable.VectorBuilder;
import scala.math.BigDecimal;
import scala.math.BigDecimal$;

/// Makes FEEL values of JSON text. Lists are read at once, the members of objects when an
/// expression asks for them.
public final class JsonValues implements ValueMapper {
  private static final int SURELY_LONG = 18;

  /// Results stay FEEL values: [ValueWriter] makes text of them without a detour over Java
  /// collections.
  @Override
  public Object unpackVal(Val value) {
    return value;
  }

  @Override
  public Val toVal(Object value) {
    if (value instanceof JsonText text) return text.value();
    if (value instanceof Val known) return known;
    // What built-in functions give back: Scala's collections of values.
    return DefaultValueMapper.instance().toVal(value, this::toVal).get();
  }

  /// @param json canonical text
  public static Val read(byte[] json) {
    return read(json, null);
  }

  /// @param owner the cached variable that the value is part of, `null` if there is none
  static Val read(byte[] json, ParsedVariable owner) {
    return json[0] == '{' ? context(json, owner) : new Parser(json, 0, owner).value();
  }

  private static Val context(byte[] json, ParsedVariable owner) {
    return new ValContext(new JsonMembers(json, owner));
  }

  /// Reads one text, pays for the items of its lists, and adds up what it has paid.
  static final class Parser {
    private final byte[] json;
    private final JsonReader reader;
    private final ParsedVariable owner;
    private long steps;
    private long bytes;

    Parser(byte[] json, int from, ParsedVariable owner) {
      this.json = json;
      this.reader = new JsonReader(json, from);
      this.owner = owner;
    }

    private Val value() {
      return switch (reader.peek()) {
        case '{' -> {
          int start = reader.position();
          reader.skip();
          yield context(Arrays.copyOfRange(json, start, reader.position()), owner);
        }
        case '[' -> {
          reader.enter();
          yield new ValList(items());
        }
        case '"' -> new ValString(reader.string());
        case 't' -> word(new ValBoolean(true));
        case 'f' -> word(new ValBoolean(false));
        case 'n' -> word(ValNull$.MODULE$);
        default -> new ValNumber(number(reader.number()));
      };
    }

    /// Reads the remaining items of the current list.
    Vector<Val> items() {
      var items = new VectorBuilder<Val>();
      int last = reader.position();
      while (reader.next()) {
        items.addOne(value());
        int length = reader.position() - last;
        Budget.keepRead(length, 1);
        steps += Budget.stepsToRead(length, 1);
        bytes += Budget.bytesToRead(length, 1);
        last = reader.position();
      }
      return items.result();
    }

    private Val word(Val value) {
      reader.skip();
      return value;
    }

    long steps() {
      return steps;
    }

    long bytes() {
      return bytes;
    }
  }

  private static BigDecimal number(String text) {
    boolean whole = text.length() <= SURELY_LONG && text.indexOf('.') < 0;
    return whole
        ? BigDecimal$.MODULE$.apply(Long.parseLong(text))
        : BigDecimal$.MODULE$.exact(text);
  }
}
