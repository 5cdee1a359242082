package io.skep.bootstrap.mutation;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.bootstrap.mutation.Mutation.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Lists the mutations of a form.
final class JsonMutations {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// Unlike XML, JSON can contain NUL and half of a surrogate pair.
  private static final List<String> FILLERS = List.of("x", " ", "😀", "\0", "\uD83D");

  private final JsonNode original;
  private final List<Mutation> all = new ArrayList<>();

  private JsonMutations(JsonNode original) {
    this.original = original;
  }

  static List<Mutation> of(byte[] file) throws IOException {
    var mutations = new JsonMutations(JSON.readTree(file));
    mutations.visit(JsonPointer.empty());
    return mutations.all;
  }

  private void visit(JsonPointer at) {
    JsonNode node = original.at(at);
    if (node.isArray()) for (int i = 0; i < node.size(); i++) visit(at.appendIndex(i));
    for (var member : node.properties()) {
      String name = member.getKey();
      for (Change change : Change.values()) {
        String kind = change + " " + at.appendProperty(name).toString().replaceAll("/\\d+", "");
        // Each filler gets several tries in the members that the engine reads.
        int tries = change == Change.LENGTHEN && at.matches() ? FILLERS.size() : 1;
        for (int i = 0; i < tries; i++)
          all.add(new Mutation(kind, random -> edited(at, name, change, random)));
      }
      visit(at.appendProperty(name));
    }
  }

  private byte[] edited(JsonPointer at, String name, Change change, SplittableRandom random)
      throws IOException {
    JsonNode copy = original.deepCopy();
    var parent = (ObjectNode) copy.at(at);
    switch (change) {
      case EMPTY -> {
        if (parent.get(name) instanceof ContainerNode<?> container) container.removeAll();
        else parent.put(name, "");
      }
      case REMOVE -> parent.remove(name);
      case LENGTHEN ->
          parent.put(name, Mutation.lengthened(parent.get(name).asText(), FILLERS, random));
    }
    return JSON.writeValueAsBytes(copy);
  }
}
