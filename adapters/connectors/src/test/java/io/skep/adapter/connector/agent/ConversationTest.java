package io.skep.adapter.connector.agent;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.Assistant;
import io.skep.adapter.connector.agent.Message.Original;
import io.skep.adapter.connector.agent.Message.Status;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.agent.Message.ToolResult;
import io.skep.adapter.connector.agent.Message.ToolResults;
import io.skep.adapter.connector.agent.Message.Usage;
import io.skep.adapter.connector.agent.Message.User;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.domain.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ConversationTest {
  private static Conversation random(Random random) {
    var conversation = Conversation.start();
    List<Message> messages = conversation.messages();
    List<JsonNode> documents = List.of(json("{'camunda.document.type':'inline','content':'a'}"));
    for (int turn = random.nextInt(3); turn >= 0; turn--) {
      messages.add(new User("prompt " + turn, documents, false));
      for (int step = random.nextInt(5); step > 0; step--) {
        String id = "call_" + messages.size();
        var call = new ToolCall(id, "tool", "{\"a\": 1", random.nextBoolean() ? "" : "reason");
        messages.add(
            new Assistant(
                "",
                List.of(call),
                "m",
                "tool_calls",
                new Usage(step, 2),
                "[]",
                new Original("[{}]", id)));
        Status status = List.of(Status.values()).get(random.nextInt(3));
        messages.add(new ToolResults(List.of(new ToolResult(id, "tool", status, "ü", documents))));
        if (random.nextInt(3) == 0) messages.add(new User("event", List.of(), true));
      }
      if (turn > 0)
        messages.add(
            new Assistant("ok", List.of(), "m", "stop", new Usage(1, 2), "", Original.NONE));
    }
    return conversation;
  }

  @Test
  void shouldKeepPromptAndNewestStepAndNeverSplitCallsFromResults() {
    long firstSeed = Seeds.first();
    for (long seed = firstSeed; seed < firstSeed + 2_000; seed++) {
      // given
      var random = new Random(seed);
      Conversation conversation = random(random);
      int size = 1 + random.nextInt(12);
      int stride = random.nextBoolean() ? 1 : Math.max(1, size / 2);

      // when
      List<Message> window = conversation.window(size, stride);

      // then
      String what = "seed " + seed;
      assertTrue(window.getFirst() instanceof User user && !user.isEvent(), what);
      assertEquals(conversation.messages().getLast(), window.getLast(), what);
      assertTrue(window.size() <= Math.max(size, 4), what);
      assertTrue(
          window.size() >= Math.min(size - 2 - stride, conversation.messages().size()), what);
      for (int i = 1; i < window.size(); i++) {
        boolean followsCalls =
            window.get(i - 1) instanceof Assistant response && !response.toolCalls().isEmpty();
        assertEquals(followsCalls, window.get(i) instanceof ToolResults, what);
      }
    }
  }

  @Test
  void shouldReadWhatItWrites() {
    long firstSeed = Seeds.first();
    for (long seed = firstSeed; seed < firstSeed + 200; seed++) {
      // given
      List<Message> messages = random(new Random(seed)).messages();

      // when
      ObjectNode stored = Trees.object().set("messages", MessageJson.write(messages));

      // then
      assertEquals(messages, MessageJson.read(new Input("", Trees.of(Trees.variables(stored)))));
    }
  }
}
