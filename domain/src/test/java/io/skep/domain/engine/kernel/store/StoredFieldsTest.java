package io.skep.domain.engine.kernel.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every field of a stored class is named in [Stored#fields]. What is found out again at loading is
/// `transient`.
class StoredFieldsTest {
  private static final Place HOLDER = new Place(7, 6, 0, null, null);

  static List<Class<?>> storedClasses() throws IOException, URISyntaxException {
    Path root =
        Path.of(Stored.class.getProtectionDomain().getCodeSource().getLocation().toURI())
            .toRealPath();
    try (Stream<Path> files = Files.walk(root)) {
      var found = new ArrayList<Class<?>>();
      for (Path file : files.sorted().toList()) {
        String name = root.relativize(file).toString();
        if (!name.endsWith(".class") || name.endsWith("-info.class")) continue;
        Class<?> type = classOf(name.substring(0, name.length() - 6).replace('/', '.'));
        if (Stored.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()))
          found.add(type);
      }
      assertTrue(found.contains(ElementInstance.class), "found " + found);
      return found;
    }
  }

  private static Class<?> classOf(String name) {
    try {
      return Class.forName(name, false, Stored.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  @ParameterizedTest
  @MethodSource("storedClasses")
  void shouldReadBackEachField(Class<?> type) throws ReflectiveOperationException {
    // given
    var stored = (Stored) blank(type);
    List<Field> fields = fieldsOf(type);
    int number = 1;
    for (Field field : fields) field.set(stored, example(typeOf(field, type), ++number));

    // when
    byte[] bytes = new StateWriter().write(stored).toBytes();
    Stored read = new StateReader(bytes).read((Stored) blank(type));

    // then
    for (Field field : fields)
      assertEquals(text(field.get(stored)), text(field.get(read)), field::toString);
  }

  private static List<Field> fieldsOf(Class<?> type) {
    var fields = new ArrayList<Field>();
    for (Class<?> at = type; at != Row.class && at != Object.class; at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        if (Modifier.isStatic(modifiers) || Modifier.isTransient(modifiers)) continue;
        field.setAccessible(true);
        fields.add(field);
      }
    }
    return fields;
  }

  /// What a field of a type variable holds, its class has a record for.
  private static Class<?> typeOf(Field field, Class<?> of) {
    return field.getType() == Object.class ? classOf(of.getName() + "$Start") : field.getType();
  }

  /// By the constructor with the fewest parameters.
  private static Object blank(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> fewest = null;
    for (Constructor<?> each : type.getDeclaredConstructors())
      if (fewest == null || each.getParameterCount() < fewest.getParameterCount()) fewest = each;
    fewest.setAccessible(true);
    Object[] arguments =
        Stream.of(fewest.getParameterTypes()).map(parameter -> example(parameter, 1)).toArray();
    return fewest.newInstance(arguments);
  }

  private static Object example(Class<?> type, int number) {
    if (type == long.class) return (long) number;
    if (type == int.class) return number;
    if (type == boolean.class) return number > 1;
    if (type == String.class) return "text " + number;
    if (type == Place.class) return HOLDER;
    if (type == List.class) return List.of("item " + number);
    if (type == long[].class) return new long[] {number, -number};
    if (type == byte[].class) return new byte[] {(byte) number};
    if (type == JsonObject.class)
      return JsonObject.ofCanonical(("{\"a\":" + number + "}").getBytes(UTF_8));
    if (type.isEnum()) return type.getEnumConstants()[number % type.getEnumConstants().length];
    if (type.isRecord()) return record(type, number);
    return fail("Expected a type that can be stored, but it is " + type);
  }

  private static Object record(Class<?> type, int number) {
    try {
      Constructor<?> constructor = type.getDeclaredConstructors()[0];
      constructor.setAccessible(true);
      Class<?>[] parameters = constructor.getParameterTypes();
      Object[] arguments = new Object[parameters.length];
      Type[] declared = constructor.getGenericParameterTypes();
      for (int i = 0; i < arguments.length; i++)
        arguments[i] =
            declared[i] instanceof ParameterizedType list
                    && list.getActualTypeArguments()[0] instanceof Class<?> item
                ? List.of(example(item, number + i))
                : example(parameters[i], number + i);
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  private static String text(Object value) {
    return switch (value) {
      case null -> "null";
      case long[] numbers -> Arrays.toString(numbers);
      case byte[] bytes -> Arrays.toString(bytes);
      default -> value.toString();
    };
  }
}
