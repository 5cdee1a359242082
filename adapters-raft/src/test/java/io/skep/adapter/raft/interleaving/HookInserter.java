package io.skep.adapter.raft.interleaving;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.reflect.AccessFlag;
import java.security.ProtectionDomain;
import java.util.regex.Pattern;

/// Adds calls of [Hooks] to Ratis and to Skep's replication code: before a lock is taken, after it
/// is released, before a wait, before I/O, and where a message arrives.
final class HookInserter implements ClassFileTransformer {
  private static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());

  private static final Pattern CLASSES =
      Pattern.compile(
          "(org.apache.ratis.(server.(impl|leader|raftlog|storage)|grpc.server)"
              + "|io.skep.adapter.raft.ratis)\\W(?!.*Test).*");

  /// Methods that lock, wait or write, as `Class.method`.
  private static final Pattern CALLS =
      Pattern.compile(
          String.join(
              "|",
              ".*\\.(writeLock|tryWriteLock|lock|unlock)",
              "CompletableFuture\\.(join|get|isCompletedExceptionally)",
              ".*\\.(changeTo\\w+|initElection|persistMetadata|persist)",
              "RaftLog\\.(append|truncate|purge|onSnapshotInstalled|updateCommitIndex)",
              "SegmentedRaftLogOutputStream\\.(write|flush)",
              "FileUtils\\.(move|deleteFile|truncateFile)",
              "SnapshotManager\\.\\w+Snapshot",
              "Replica\\.(apply|leading|notLeading)",
              "FollowerCalls\\.send"));

  /// Methods whose first parameter is a message.
  private static final Pattern RECEIVERS =
      Pattern.compile(
          String.join(
              "|",
              "GrpcServerProtocolService\\.(requestVote|startLeaderElection)",
              "GrpcServerProtocolService\\$ServerRequestStreamObserver\\.onNext",
              "GrpcLogAppender\\$\\w+ResponseHandler\\.onNext"));

  static boolean covers(String className) {
    return CLASSES.matcher(className).matches();
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> before, ProtectionDomain domain, byte[] bytes) {
    if (name == null || !covers(name)) return null;
    var resolver = ClassHierarchyResolver.ofResourceParsing(loader);
    var format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
    return format.transformClass(
        format.parse(bytes),
        (type, member) -> {
          if (member instanceof MethodModel method && !method.flags().has(AccessFlag.BRIDGE)) {
            var insertion = new Insertion(simple(name) + "." + method.methodName());
            type.transformMethod(method, MethodTransform.transformingCode(insertion));
          } else type.with(member);
        });
  }

  private static String simple(String internalName) {
    return internalName.substring(internalName.lastIndexOf('/') + 1);
  }

  private static final class Insertion implements CodeTransform {
    private final String method;
    private int line;
    private boolean hasUnlocked;

    Insertion(String method) {
      this.method = method;
    }

    @Override
    public void atStart(CodeBuilder code) {
      if (RECEIVERS.matcher(method).matches())
        code.aload(1).invokestatic(HOOKS, "receive", MethodTypeDesc.of(CD_void, CD_Object));
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LineNumber number) line = number.line();
      if (element instanceof Instruction next) before(code, next);
      code.with(element);
    }

    private void before(CodeBuilder code, Instruction next) {
      // Only here, because the block's exception handler covers the place right after the unlock.
      if (hasUnlocked) reach(code, "unlocked");
      hasUnlocked = next.opcode() == Opcode.MONITOREXIT;
      if (next.opcode() == Opcode.MONITORENTER) reach(code, "lock");
      if (next instanceof InvokeInstruction call
          && CALLS.matcher(simple(call.owner().asInternalName()) + "." + call.name()).matches())
        reach(code, call.name().stringValue());
    }

    private void reach(CodeBuilder code, String step) {
      code.ldc(method + ":" + line + ">" + step)
          .invokestatic(HOOKS, "reach", MethodTypeDesc.of(CD_void, CD_String));
    }
  }
}
