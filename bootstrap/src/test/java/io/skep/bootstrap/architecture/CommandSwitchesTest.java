package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.instance.SuspensionCommand;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A switch over commands with a `default` handles a new command without a compile error. Declare
/// the property in the command's `CommandKind`, or list all cases.
class CommandSwitchesTest {
  private static final Set<ClassDesc> COMMANDS = new HashSet<>();

  static {
    addSubtypes(Command.class);
  }

  private static void addSubtypes(Class<?> type) {
    if (!type.isSealed()) return;
    for (Class<?> subtype : type.getPermittedSubclasses()) {
      COMMANDS.add(ClassDesc.of(subtype.getName()));
      addSubtypes(subtype);
    }
  }

  @Test
  void shouldHaveNoDefaultInASwitchOverCommands() throws IOException {
    List<String> classes = mainClasses();
    var found = new ArrayList<String>();
    for (String name : classes) found.addAll(Collections.nCopies(defaultsIn(name), name));

    assertTrue(classes.containsAll(List.of(Command.class.getName(), "io.skep.bootstrap.Main")));
    assertEquals(List.of(), found);
  }

  /// The classes of [ArchitectureTest#PROJECT], without the half minute that its import takes.
  private static List<String> mainClasses() {
    var names = new ArrayList<String>();
    new ClassFileImporter()
        .withImportOption(
            location -> {
              String uri = location.asURI().toString();
              if (uri.endsWith(".class")
                  && !uri.contains("-tests.jar")
                  && ImportOption.Predefined.DO_NOT_INCLUDE_TESTS.includes(location)) {
                String file = uri.substring(uri.lastIndexOf("io/skep/"));
                names.add(file.substring(0, file.lastIndexOf('.')).replace('/', '.'));
              }
              return false;
            })
        .importPackages("io.skep");
    return names;
  }

  @Test
  void shouldFindDefaultsAndCatchAllPatternsButNotCompleteSwitches() throws IOException {
    assertEquals(2, defaultsIn(Incomplete.class.getName()));
    assertEquals(0, defaultsIn(Complete.class.getName()));
  }

  private static int defaultsIn(String className) throws IOException {
    String file = "/" + className.replace('.', '/') + ".class";
    int count = 0;
    try (InputStream in = CommandSwitchesTest.class.getResourceAsStream(file)) {
      for (MethodModel method : ClassFile.of().parse(in.readAllBytes()).methods())
        count += method.code().map(code -> defaultsIn(code.elementList())).orElse(0);
    }
    return count;
  }

  /// A pattern switch is a call of `typeSwitch` with the types of its cases, followed by a jump.
  private static int defaultsIn(List<CodeElement> code) {
    int count = 0;
    boolean isOverCommands = false;
    for (CodeElement element : code) {
      if (element instanceof InvokeDynamicInstruction call) {
        isOverCommands =
            call.name().equalsString("typeSwitch")
                && call.bootstrapArgs().stream().anyMatch(COMMANDS::contains);
      } else if (isOverCommands && element instanceof Instruction jump) {
        Label otherwise =
            jump instanceof TableSwitchInstruction table
                ? table.defaultTarget()
                : ((LookupSwitchInstruction) jump).defaultTarget();
        if (!throwsMatchException(otherwise, code)) count++;
        isOverCommands = false;
      }
    }
    return count;
  }

  /// The compiler adds this branch to a switch that lists all cases.
  private static boolean throwsMatchException(Label label, List<CodeElement> code) {
    return code.stream()
        .dropWhile(each -> !(each instanceof LabelTarget target && target.label().equals(label)))
        .filter(Instruction.class::isInstance)
        .limit(1)
        .anyMatch(
            first ->
                first instanceof NewObjectInstruction created
                    && created.className().asInternalName().equals("java/lang/MatchException"));
  }

  interface Incomplete {
    static boolean withDefault(Command command) {
      return switch (command) {
        case SuspendProcessInstance _ -> true;
        default -> false;
      };
    }

    static boolean withCatchAll(Command command) {
      return switch (command) {
        case SuspendProcessInstance _ -> true;
        case Command _ -> false;
      };
    }
  }

  interface Complete {
    static boolean withAllCases(SuspensionCommand command) {
      return switch (command) {
        case SuspendProcessInstance _ -> true;
        case ResumeProcessInstance _ -> false;
      };
    }
  }
}
