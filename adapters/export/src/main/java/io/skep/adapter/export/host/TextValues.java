package io.skep.adapter.export.host;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads durations, sizes and times in an exporter's arguments.
final class TextValues extends SimpleModule {
  private static final long serialVersionUID = 1L;

  private static final Pattern AMOUNT = Pattern.compile("(-?\\d{1,18})\\s*([a-z]*)");
  private static final List<String> SIZES = List.of("b", "kb", "mb", "gb", "tb");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "", ChronoUnit.MILLIS,
          "ns", ChronoUnit.NANOS,
          "us", ChronoUnit.MICROS,
          "ms", ChronoUnit.MILLIS,
          "s", ChronoUnit.SECONDS,
          "m", ChronoUnit.MINUTES,
          "h", ChronoUnit.HOURS,
          "d", ChronoUnit.DAYS);

  /// Known by name only: an exporter that uses it has it in its jar.
  private static final String DATA_SIZE = "org.springframework.util.unit.DataSize";

  TextValues() {
    super("text-values");
    setDeserializers(new ByType());
  }

  /// The bytes of a size such as `10MB`, by powers of 1,024; `null` if the text is no size.
  static @Nullable Long bytes(String text) {
    Matcher amount = AMOUNT.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!amount.matches() || !SIZES.contains(amount.group(2))) return null;
    int shift = 10 * SIZES.indexOf(amount.group(2));
    long count = Long.parseLong(amount.group(1));
    return count < 0 || count > Long.MAX_VALUE >> shift ? null : count << shift;
  }

  private static Duration duration(String text) {
    Matcher amount = AMOUNT.matcher(text.toLowerCase(Locale.ROOT));
    return amount.matches() && UNITS.containsKey(amount.group(2))
        ? Duration.of(Long.parseLong(amount.group(1)), UNITS.get(amount.group(2)))
        : Duration.parse(text);
  }

  private static final class ByType extends SimpleDeserializers {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> findBeanDeserializer(
        JavaType type, DeserializationConfig config, BeanDescription bean)
        throws JsonMappingException {
      Class<?> raw = type.getRawClass();
      return raw.getPackageName().equals("java.time") || raw.getName().equals(DATA_SIZE)
          ? new Parsed(raw)
          : super.findBeanDeserializer(type, config, bean);
    }
  }

  private static final class Parsed extends JsonDeserializer<Object> {
    private final Class<?> type;

    Parsed(Class<?> type) {
      this.type = type;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      String text = parser.getText().strip();
      try {
        return type == Duration.class ? duration(text) : factory().invoke(null, text);
      } catch (ReflectiveOperationException | RuntimeException e) {
        Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
        String hint =
            type == Duration.class
                ? "write 500ms, 10s, 2h or PT10S"
                : requireNonNull(cause).getMessage();
        throw context.weirdStringException(text, type, hint);
      }
    }

    private Method factory() throws NoSuchMethodException {
      return type.getSimpleName().startsWith("Zone") && !type.getSimpleName().startsWith("Zoned")
          ? type.getMethod("of", String.class)
          : type.getMethod("parse", CharSequence.class);
    }
  }
}
