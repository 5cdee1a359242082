package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.limit.Limit;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of a form: a file or a text.
///
/// @param fileName `null` if it is no file
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record Part(String name, @Nullable String fileName, byte[] content) {

  public String text() {
    return new String(content, UTF_8);
  }

  public boolean isFile() {
    return fileName != null;
  }

  /// All parts of a form that has come in whole.
  ///
  /// @throws Problem if it is malformed, or has more than [Limit#FORM_PARTS]
  static List<Part> read(FormStream form) {
    var parts = new ArrayList<Part>();
    int count = 0;
    for (FormStream.Item item = form.next(); item != null; item = form.next()) {
      // The others are only counted, for the refusal.
      if (++count > Limit.FORM_PARTS.max()) item.skip();
      else parts.add(new Part(item.name(), item.fileName(), item.bytes(Integer.MAX_VALUE)));
    }
    if (count > parts.size()) throw Problem.invalid(Limit.FORM_PARTS.refusal(count));
    return parts;
  }
}
