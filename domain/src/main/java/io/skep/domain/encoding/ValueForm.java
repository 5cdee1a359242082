package io.skep.domain.encoding;

import io.skep.domain.json.JsonObject;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// The binary encoding of a record's component, chosen by its type.
sealed interface ValueForm {

  /// The type as which the component is read from its record: `long`, `boolean` or `Object`.
  default Class<?> carrier() {
    return Object.class;
  }

  default boolean isNullable() {
    return false;
  }

  void write(Object value, StateWriter out);

  Object read(StateReader in);

  /// The default value, for a record that was written before it had this component.
  Object absent();

  /// Finds the form for values of a type.
  ///
  /// @throws IllegalArgumentException if such values cannot be written
  static ValueForm of(Type type) {
    if (type instanceof ParameterizedType list && list.getRawType() == List.class)
      return new ListOf(ofElement(list.getActualTypeArguments()[0]));
    if (!(type instanceof Class<?> c)) throw unknown(type);
    if (c == long.class) return Simple.LONG;
    if (c == int.class) return Simple.INT;
    if (c == boolean.class) return Simple.BOOLEAN;
    if (c == String.class) return Simple.TEXT;
    if (c == byte[].class) return Simple.BYTES;
    if (c == JsonObject.class) return Simple.JSON;
    if (c.isSealed() && c.isInterface()) return new SealedOf(c);
    if (c.isEnum() && Numbered.class.isAssignableFrom(c)) return EnumOf.of(c);
    if (c.isRecord()) return new RecordOf(c);
    throw unknown(type);
  }

  private static ValueForm ofElement(Type type) {
    return of(type instanceof Class<?> c ? MethodType.methodType(c).unwrap().returnType() : type);
  }

  private static IllegalArgumentException unknown(Type type) {
    return new IllegalArgumentException(
        "Expected a type that a RecordForm can store, but it is %s".formatted(type.getTypeName()));
  }

  /// The forms of types that contain no other type.
  enum Simple implements ValueForm {
    LONG {
      @Override
      public Class<?> carrier() {
        return long.class;
      }

      @Override
      public void write(Object value, StateWriter out) {
        out.writeLong((long) value);
      }

      @Override
      public Object read(StateReader in) {
        return in.readLong();
      }

      @Override
      public Object absent() {
        return 0L;
      }
    },
    INT {
      @Override
      public Class<?> carrier() {
        return long.class;
      }

      @Override
      public void write(Object value, StateWriter out) {
        out.writeInt((int) value);
      }

      @Override
      public Object read(StateReader in) {
        return in.readInt();
      }

      @Override
      public Object absent() {
        return 0;
      }
    },
    BOOLEAN {
      @Override
      public Class<?> carrier() {
        return boolean.class;
      }

      @Override
      public void write(Object value, StateWriter out) {
        out.writeBoolean((boolean) value);
      }

      @Override
      public Object read(StateReader in) {
        return in.readBoolean();
      }

      @Override
      public Object absent() {
        return false;
      }
    },
    TEXT {
      @Override
      public void write(Object value, StateWriter out) {
        out.writeText((String) value);
      }

      @Override
      public Object read(StateReader in) {
        return in.readText();
      }

      @Override
      public Object absent() {
        return "";
      }
    },
    BYTES {
      @Override
      public void write(Object value, StateWriter out) {
        out.writeBytes((byte[]) value);
      }

      @Override
      public Object read(StateReader in) {
        return in.readBytes();
      }

      @Override
      public Object absent() {
        return new byte[0];
      }
    },
    JSON {
      @Override
      public void write(Object value, StateWriter out) {
        out.writeObject((JsonObject) value);
      }

      @Override
      public Object read(StateReader in) {
        return in.readObject();
      }

      @Override
      public Object absent() {
        return JsonObject.empty();
      }
    };

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// An enum, written by the numbers of its constants.
  ///
  /// @param constants all of them
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record EnumOf(Numbered[] constants) implements ValueForm {
    private static final int NULL = 0;

    static EnumOf of(Class<?> type) {
      return new EnumOf((Numbered[]) type.getEnumConstants());
    }

    @Override
    public boolean isNullable() {
      return true;
    }

    @Override
    public void write(Object value, StateWriter out) {
      out.writeByte(value == null ? NULL : ((Numbered) value).number());
    }

    @Override
    public Object read(StateReader in) {
      int number = in.readByte();
      return number == NULL ? null : Numbered.of(number, constants);
    }

    @Override
    public Object absent() {
      return null;
    }

    @Override
    public String toString() {
      return constants.getClass().componentType().getSimpleName();
    }
  }

  /// A nested record. Its form is looked up lazily, because a record type may be recursive.
  record RecordOf(Class<?> type) implements ValueForm {
    @Override
    public boolean isNullable() {
      return true;
    }

    @Override
    public void write(Object value, StateWriter out) {
      form().write(value, out);
    }

    @Override
    public Object read(StateReader in) {
      return form().read(in);
    }

    @Override
    public Object absent() {
      return null;
    }

    @SuppressWarnings("unchecked")
    private RecordForm<Object> form() {
      return (RecordForm<Object>) RecordForm.of(type);
    }

    @Override
    public String toString() {
      return type.getSimpleName();
    }
  }

  /// A record of a sealed interface, written with its name. Its form is also looked up lazily.
  record SealedOf(Class<?> type) implements ValueForm {
    @Override
    public void write(Object value, StateWriter out) {
      form().write(value, out);
    }

    @Override
    public Object read(StateReader in) {
      return form().read(in);
    }

    @Override
    public Object absent() {
      return null;
    }

    @SuppressWarnings("unchecked")
    private SealedForm<Object> form() {
      return (SealedForm<Object>) SealedForm.of(type);
    }

    @Override
    public String toString() {
      return type.getSimpleName().toLowerCase(Locale.ROOT);
    }
  }

  record ListOf(ValueForm element) implements ValueForm {
    @Override
    public void write(Object value, StateWriter out) {
      var list = (List<?>) value;
      out.writeInt(list.size());
      for (Object each : list) element.write(Objects.requireNonNull(each), out);
    }

    @Override
    public Object read(StateReader in) {
      var list = new Object[in.readCount()];
      for (int i = 0; i < list.length; i++) {
        list[i] = element.read(in);
        if (list[i] == null)
          throw new CorruptStateException("Expected a list of %s, but one is null".formatted(this));
      }
      return List.of(list);
    }

    @Override
    public Object absent() {
      return List.of();
    }

    @Override
    public String toString() {
      return element + "[]";
    }
  }
}
