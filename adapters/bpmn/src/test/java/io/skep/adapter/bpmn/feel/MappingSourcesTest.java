package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.Seeds;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the sources of mappings read. Logic version 16 is that of release 0.4.
class MappingSourcesTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> NAMES = List.of("a", "b", "c");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          in  | {c:{n:1,e:2,x:3}} | c.n=c.n; c.e=c.e           | {c:{n:1,e:2}}       | {c:{n:1,e:null}}
          in  | {d:{id:4}}        | d.m=1; d.r=d.id            | {d:{m:1,r:4}}       | {d:{m:1,r:null}}
          in  | {d:{id:4}}        | d.m=1; d.all=d             | {d:{m:1,all:{id:4}}} | {d:{m:1,all:{m:1}}}
          in  | {d:{id:4}}        | d.m=1; d.r=d.id+d.m        | {d:{m:1,r:5}}       | {d:{m:1,r:null}}
          in  | {d:{id:4}}        | d.m=1; r=d.id              | {d:{m:1},r:null}    | {d:{m:1},r:null}
          in  | {}                | a.b=1; y=a.c; a.c=5        | {a:{b:1,c:5},y:5}   | {a:{b:1,c:5},y:null}
          in  | {x:9}             | a.b=1; x=2; a.c=x          | {a:{b:1,c:9},x:2}   | {a:{b:1,c:2},x:2}
          in  | {}                | a.b=1; x=a.b; a.c=x        | {a:{b:1,c:1},x:1}   | {a:{b:1,c:1},x:1}
          in  | {}                | a.b=1; x=a.c; a.c=x        | {a:{b:1,c:null},x:null} | {a:{b:1,c:null},x:null}
          in  | {}                | a.b.c=1; a.d=b.c           | {a:{b:{c:1},d:1}}   | {a:{b:{c:1},d:null}}
          in  | {b:{z:3}}         | a.b.c=1; a.d=b.z           | {a:{b:{c:1},d:3}}   | {a:{b:{c:1},d:3}}
          in  | {x:9}             | x=1; y=x; x=x+1            | {x:2,y:1}           | {x:2,y:1}
          in  | {}                | a.f=function(n) n*2; a.g=f(4); a.f=0 | {a:{f:0,g:8}} | {a:{f:0,g:8}}
          out | {o:{c:1,n:2}}     | o.c=o.n; o.p=o.c           | {o:{c:2,n:2,p:1}}   | {o:{c:2,n:2,p:2}}
          out | {o:{c:null,n:2}}  | o.c=o.n; o.p=o.c           | {o:{c:2,n:2,p:null}} | {o:{c:2,n:2,p:2}}
          out | {o:{id:1}}        | o.c=10; o.t=if o.c = null then 1 else 2 | {o:{id:1,c:10,t:1}} | {o:{id:1,c:10,t:2}}
          out | {o:{id:1}}        | o.c=10; o.t=assert(o.c, o.c > 1) | {o:{id:1,c:10,t:10}} | {o:{id:1,c:10,t:10}}
          out | {o:{id:1}}        | o.c=10; o.t={v: [o.c]}     | {o:{id:1,c:10,t:{v:[10]}}} | {o:{id:1,c:10,t:{v:[10]}}}
          out | {o:{id:1}}        | o.net=10; o.gross=o.net*2  | {o:{id:1,net:10,gross:20}} | {o:{id:1,net:10,gross:20}}
          """)
  void shouldReadAsCamundaDoesUnlessThatLosesAValue(
      String kind, String variables, String list, String expected, String formerly)
      throws Exception {
    // given
    var mappings = new ArrayList<Mapping>();
    for (String each : list.split("; ", -1)) {
      String[] parts = each.split("=", 2);
      mappings.add(new Mapping(List.of(parts[0].split("\\.", -1)), Feel.parse(parts[1])));
    }
    Expression together = kind.equals("in") ? Feel.inputs(mappings) : Feel.outputs(mappings);

    // when
    JsonNode now = valueOf(together, Scope.of(quoted(variables)));
    JsonNode former = valueOf(together, Scope.of(quoted(variables)).logic(16));

    // then
    assertEquals(JSON.readTree(quoted(expected)), now);
    assertEquals(JSON.readTree(quoted(formerly)), former);
  }

  /// The oracle is the FEEL library, with the mappings written as one nested context.
  @Test
  void shouldGiveEveryValueThatOneNestedContextGives() {
    var compared = new AtomicInteger();
    Seeds.of(
        200,
        random -> {
          // given
          boolean isOutput = random.nextBoolean();
          List<Mapping> mappings = generate(random, isOutput ? 2 : 3);
          String variables = object(random, 3);
          String context = context(mappings, 0, isOutput);
          JsonNode expected = valueOf(Feel.parse(context), Scope.of(variables));
          Expression together = isOutput ? Feel.outputs(mappings) : Feel.inputs(mappings);

          // when
          JsonNode found = valueOf(together, Scope.of(variables));

          // then
          String about = "%s with %s".formatted(context, variables);
          // Where Camunda loses a value, the sources that read it can differ too.
          boolean losesValue = expected.toString().contains("null");
          boolean hasDefault = context.contains("get or else");
          for (MappingStep step : together.mappings()) {
            String pointer = "/" + String.join("/", step.target());
            JsonNode trace = valueOf(step.trace(), Scope.of(variables));
            assertEquals(found.at(pointer), trace.get(MappingStep.VALUE), about);
            if (expected.at(pointer).toString().contains("null") || (losesValue && hasDefault))
              continue;
            assertEquals(expected.at(pointer), found.at(pointer), about);
            compared.incrementAndGet();
          }
        });
    assertTrue(compared.get() > 0);
  }

  /// Mappings whose targets do not overlap.
  private static List<Mapping> generate(RandomGenerator random, int maxDepth)
      throws FeelSyntaxException {
    var mappings = new ArrayList<Mapping>();
    for (int i = random.nextInt(2, 10); i > 0; i--) {
      List<String> target = path(random, maxDepth);
      if (mappings.stream().anyMatch(other -> overlap(other.path(), target))) continue;
      String read = String.join(".", path(random, 3));
      String source =
          switch (random.nextInt(6)) {
            case 0 -> String.valueOf(i);
            case 1 -> "[%s, %s]".formatted(read, String.join(".", path(random, 2)));
            case 2 -> "{d: %s}".formatted(read);
            case 3 -> "get or else(%s, %d)".formatted(read, i);
            default -> read;
          };
      mappings.add(new Mapping(target, Feel.parse(source)));
    }
    return mappings;
  }

  private static boolean overlap(List<String> one, List<String> other) {
    return Collections.indexOfSubList(one, other) == 0
        || Collections.indexOfSubList(other, one) == 0;
  }

  private static List<String> path(RandomGenerator random, int maxDepth) {
    return random.ints(random.nextInt(1, maxDepth + 1), 0, 3).mapToObj(NAMES::get).toList();
  }

  private static String object(RandomGenerator random, int depth) {
    if (depth == 0) return String.valueOf(random.nextInt(100, 1_000));
    var members = new ArrayList<String>();
    for (String name : NAMES)
      if (random.nextInt(8) > 0)
        members.add("\"%s\":%s".formatted(name, object(random, depth - 1)));
    return "{" + String.join(",", members) + "}";
  }

  private static String context(List<Mapping> mappings, int depth, boolean isOutput) {
    var byName = new LinkedHashMap<String, List<Mapping>>();
    for (Mapping each : mappings)
      byName.computeIfAbsent(each.path().get(depth), _ -> new ArrayList<>()).add(each);
    return byName.entrySet().stream()
        .map(
            entry -> {
              String name = entry.getKey();
              Mapping first = entry.getValue().getFirst();
              if (first.path().size() == depth + 1) return name + ": " + first.source().text();
              String inner = context(entry.getValue(), depth + 1, isOutput);
              return isOutput
                  ? "%1$s: if %1$s = null then %2$s else context merge(%1$s, %2$s)"
                      .formatted(name, inner)
                  : name + ": " + inner;
            })
        .collect(joining(", ", "{", "}"));
  }

  private static String quoted(String json) {
    return json.replaceAll("(\\w+):", "\"$1\":");
  }

  private static JsonNode valueOf(Expression expression, Scope scope) throws IOException {
    var value = assertInstanceOf(Evaluation.Value.class, expression.evaluate(scope));
    return JSON.readTree(new String(value.json(), UTF_8));
  }
}
