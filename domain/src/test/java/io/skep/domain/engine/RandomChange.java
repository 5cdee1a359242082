package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.json;

import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/// A modification or migration of a process instance, drawn from a seed. Much of it is refused.
final class RandomChange {
  private final SplittableRandom random;
  private final EngineFixture partition;

  RandomChange(SplittableRandom random, EngineFixture partition) {
    this.random = random;
    this.partition = partition;
  }

  /// @param rootKey of a process instance, or anything
  Command of(long rootKey) {
    ElementInstance root = partition.state().elements().get(rootKey);
    if (root == null) return new ModifyProcessInstance(rootKey, List.of(), List.of());
    return random.nextInt(3) == 0 ? migration(root) : modification(root);
  }

  /// To the other version of its process, element by element; now and then something is forgotten.
  private MigrateProcessInstance migration(ElementInstance root) {
    var processes = partition.state().processes();
    String id = root.definition().bpmnProcessId();
    var target = processes.version(id, 3 - root.definition().version(), EngineFixture.TENANT);
    boolean forgets = random.nextInt(4) == 0;
    var mappings = new ArrayList<Mapping>();
    for (String element : ids(root.definition().model()))
      if (!forgets || random.nextInt(6) > 0) mappings.add(new Mapping(element, element));
    return new MigrateProcessInstance(root.key(), target.key(), mappings);
  }

  private static List<String> ids(ProcessModel model) {
    return model.elements().stream().skip(1).map(Element::id).distinct().toList();
  }

  private ModifyProcessInstance modification(ElementInstance root) {
    List<String> ids = ids(root.definition().model());
    List<ElementInstance> living =
        Arrays.stream(partition.state().elements().sortedKeys())
            .mapToObj(partition.state().elements()::get)
            .filter(each -> each.processInstanceKey() == root.key())
            .toList();
    var activations = new ArrayList<Activation>();
    for (int i = random.nextInt(3); i > 0; i--)
      activations.add(new Activation(one(ids), ancestor(living), variables(ids)));
    var terminations = new ArrayList<Long>();
    for (int i = random.nextInt(3); i > 0; i--) terminations.add(one(living).key());
    List<String> ended = random.nextInt(8) == 0 ? List.of(one(living).element().id()) : List.of();
    List<Move> moves = random.nextInt(3) == 0 ? List.of(move(ids, living)) : List.of();
    return new ModifyProcessInstance(root.key(), activations, terminations, ended, moves);
  }

  private Move move(List<String> ids, List<ElementInstance> living) {
    ElementInstance source = one(living);
    return new Move(
        source.element().id(),
        random.nextBoolean() ? source.key() : 0,
        one(ids),
        one(List.of(Ancestry.values())),
        ancestor(living),
        variables(ids));
  }

  private long ancestor(List<ElementInstance> living) {
    return random.nextInt(3) > 0 ? -1 : one(living).key();
  }

  private List<ScopeVariables> variables(List<String> ids) {
    return switch (random.nextInt(6)) {
      case 0 -> List.of(new ScopeVariables("", json("{\"u\":1}")));
      case 1 -> List.of(new ScopeVariables(one(ids), json("{\"v\":2}")));
      default -> List.of();
    };
  }

  private <T> T one(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }
}
