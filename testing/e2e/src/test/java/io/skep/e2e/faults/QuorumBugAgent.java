package io.skep.e2e.faults;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.io.File;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;

/// Plants a bug in a broker: while a file exists, a leader commits and acknowledges each entry that
/// any one replica has, instead of a majority. Clients notice only if that leader is cut off.
public final class QuorumBugAgent implements ClassFileTransformer, CodeTransform {
  private static final String TARGET =
      "org/apache/ratis/server/impl/LeaderStateImpl$MinMajorityMax";
  private static final ClassDesc FILE = File.class.describeConstable().orElseThrow();

  private final String trigger;

  private QuorumBugAgent(String trigger) {
    this.trigger = trigger;
  }

  /// Installs the bug, with the path of the file that turns it on.
  public static void premain(String trigger, Instrumentation jvm) {
    jvm.addTransformer(new QuorumBugAgent(trigger));
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> before, ProtectionDomain domain, byte[] bytes) {
    if (!TARGET.equals(name)) return null;
    ClassFile format = ClassFile.of();
    return format.transformClass(
        format.parse(bytes),
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("getMajority"), this));
  }

  /// `if (new File(trigger).exists()) return getMax(sortedIndexes);`
  @Override
  public void atStart(CodeBuilder code) {
    code.new_(FILE)
        .dup()
        .ldc(trigger)
        .invokespecial(FILE, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
        .invokevirtual(FILE, "exists", MethodTypeDesc.of(CD_boolean))
        .ifThen(
            bug ->
                bug.aload(0)
                    .invokestatic(
                        ClassDesc.ofInternalName(TARGET),
                        "getMax",
                        MethodTypeDesc.of(CD_long, CD_long.arrayType()))
                    .lreturn());
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    code.with(element);
  }
}
