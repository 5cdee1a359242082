package io.skep.camunda7.variables;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.impl.SimpleBeanPropertyFilter;
import java.beans.PropertyDescriptor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/// Lets Jackson write what Java serialization can: it leaves out a reference to an enclosing
/// object, which [HintWriter] records, and replaces a getter that throws with its field, if it has
/// one.
final class GetterFilter extends SimpleBeanPropertyFilter {
  /// The objects that are being written, innermost first.
  private record Enclosing(Object object, @Nullable Enclosing outer) {
    @SuppressWarnings("ReferenceEquality")
    boolean contains(Object value) {
      for (Enclosing each = this; each != null; each = each.outer)
        if (each.object == value) return true;
      return false;
    }
  }

  /// Applies the mapper's default filter to the application's classes.
  static final class Everywhere extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public @Nullable Object findFilterId(Annotated element) {
      // With a filter, Jackson would not write an object as an array.
      boolean applies =
          element instanceof AnnotatedClass
              && !TrustedClasses.isJdk(element.getRawType())
              && !element.hasAnnotation(JsonFormat.class);
      return applies ? GetterFilter.class.getName() : super.findFilterId(element);
    }
  }

  @Override
  public void serializeAsField(
      Object object, JsonGenerator out, SerializerProvider provider, PropertyWriter writer)
      throws Exception {
    var outer = (Enclosing) provider.getAttribute(Enclosing.class);
    var enclosing = new Enclosing(object, outer);
    provider.setAttribute(Enclosing.class, enclosing);
    try {
      if (writer.getClass() == BeanPropertyWriter.class)
        write(enclosing, out, provider, (BeanPropertyWriter) writer);
      else super.serializeAsField(object, out, provider, writer);
    } finally {
      provider.setAttribute(Enclosing.class, outer);
    }
  }

  private static void write(
      Enclosing enclosing,
      JsonGenerator out,
      SerializerProvider provider,
      BeanPropertyWriter writer)
      throws Exception {
    Object object = enclosing.object();
    Object value;
    try {
      value = writer.get(object);
    } catch (InvocationTargetException e) {
      Object stored = fieldBehind(writer, object);
      if (stored != null && !isBackReference(stored, enclosing))
        provider.defaultSerializeField(writer.getName(), stored, out);
      return;
    }
    if (value == null || !isBackReference(value, enclosing))
      writer.serializeAsField(object, out, provider);
  }

  /// A record is created after its parts, so they cannot refer to it.
  private static boolean isBackReference(Object value, Enclosing enclosing) {
    return enclosing.contains(value)
        && !value.getClass().isRecord()
        && AnnotationUtils.findAnnotation(value.getClass(), JsonIdentityInfo.class) == null;
  }

  private static @Nullable Object fieldBehind(BeanPropertyWriter writer, Object object)
      throws IllegalAccessException {
    PropertyDescriptor property =
        writer.getMember().getMember() instanceof Method getter
            ? BeanUtils.findPropertyForMethod(getter)
            : null;
    Field field =
        property == null ? null : ReflectionUtils.findField(object.getClass(), property.getName());
    return field == null || Modifier.isTransient(field.getModifiers()) || !field.trySetAccessible()
        ? null
        : field.get(object);
  }
}
