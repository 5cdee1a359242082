package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.FuzzTarget;
import java.util.List;

/// The expressions in a model, which meet our short cuts and bounds before the library's parser.
final class FeelFuzzTest extends FuzzTarget {

  @Override
  protected List<byte[]> seeds() {
    return texts(
        "a.b.c >= 1.5",
        "`a b`.c != \"x\\n\\u00e4\"",
        "{a: [1, 2][item > 1], \"b\": -2 ** 3} // why",
        "if x in (1..2] then for i in 1..3 return i else null /* not */",
        "some x in l satisfies matches(x, \"^a+$\", \"i\") and x instance of string",
        "(function(a) a between 1 and 2)(a: @\"2026-01-01\" + duration(\"P1D\"))");
  }

  @Override
  protected void check(byte[] input) {
    try {
      assertNotNull(Feel.parse(new String(input, UTF_8)));
    } catch (FeelSyntaxException e) {
      assertFalse(e.getMessage().isBlank());
    }
  }
}
