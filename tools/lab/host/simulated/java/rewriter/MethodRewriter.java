package switchlab.rewriter;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import switchlab.kernel.BusyLoops;
import switchlab.rewriter.ClassRewriter.Level;

/** Emits the rewritten code of one method. */
final class MethodRewriter {
  private static final ClassDesc SCHEDULER = ClassDesc.of("switchlab.kernel.Scheduler");
  private static final ClassDesc MONITOR = ClassDesc.of("switchlab.kernel.Monitor");
  private static final ClassDesc LOOPS = ClassDesc.of("switchlab.kernel.BusyLoops");
  private static final ClassDesc HOLDS = ClassDesc.of("switchlab.engine.Holds");
  private static final ClassDesc EXECUTIONS = ClassDesc.of("switchlab.engine.Executions");

  /** The methods at which a random hold can stop a thread: those of servers, except accessors. */
  private static final Pattern HOLDABLE =
      Pattern.compile(
          "org\\.apache\\.rocketmq\\.(store|broker|controller)\\.(?!.*([sS]tats|[mM]etrics)).*\\."
              + "(?!get|set|is|value|toString|hashCode|equals|compare)\\w+");

  private static final ClassDesc FILES = ClassDesc.of("switchlab.engine.FileHooks");

  /** The calls and options that flush or write a file. Each needs a hook. */
  private static final Pattern DURABLE =
      Pattern.compile(
          "java\\.io\\.FileDescriptor\\.sync|java\\..*\\.force"
              + "|.*\\.AsynchronousFileChannel\\.open|.*OpenOption\\.(D?SYNC|DIRECT)");

  /** The timer wheel covers 20 minutes instead of a week, and so takes 77 KB instead of 38 MB. */
  private static final String TIMER_STORE =
      "org.apache.rocketmq.store.timer.TimerMessageStore.<init>";

  private static final Integer TIMER_SLOTS = 7 * 24 * 3600;
  private static final int SIMULATED_TIMER_SLOTS = 20 * 60;

  private final ClassRewriter context;
  private final Level level;
  private final MethodModel method;
  private final ClassEntry owner;
  private final String fullName;
  private final CodeBuilder code;
  private final List<Failpoint> failpoints;
  private final Set<Label> passed = new HashSet<>();

  MethodRewriter(
      ClassRewriter context, Level level, MethodModel method, String name, CodeBuilder code) {
    this.context = context;
    this.level = level;
    this.method = method;
    this.owner = method.parent().orElseThrow().thisClass();
    this.fullName = nameOf(owner, name);
    this.code = code;
    this.failpoints =
        context.failpoints().stream().filter(point -> point.method().equals(fullName)).toList();
  }

  /**
   * The row is that of the inventory, or null. A body that is replaced never counts as executed.
   */
  void emit(CodeModel body, Integer row) {
    emitReplacement();
    if (row != null)
      code.loadConstant(row).invokestatic(EXECUTIONS, "enter", MethodTypeDesc.of(CD_void, CD_int));
    if (level == Level.SERVER && HOLDABLE.matcher(fullName).matches()) {
      emitHold("atMethod", owner.asSymbol().displayName() + "." + method.methodName());
    }
    emitFailpoints("");
    boolean isLibrary = level.includes(Level.LIBRARY);
    if (isLibrary && fullName.endsWith(CLASS_INIT_NAME)) {
      code.invokestatic(SCHEDULER, "beginAtomic", MTD_void);
      emitWithFinally(body, () -> code.invokestatic(SCHEDULER, "endAtomic", MTD_void));
    } else if (isLibrary && method.flags().has(AccessFlag.SYNCHRONIZED)) {
      emitOwnMonitor("enter");
      emitWithFinally(body, () -> emitOwnMonitor("exit"));
    } else {
      body.forEach(this::emitElement);
    }
  }

  private void emitReplacement() {
    MethodTypeDesc type = withReceiver(method.methodTypeSymbol(), owner, isStatic());
    Hooks.Hook hook = context.hooks().replacementOf(fullName, type);
    if (hook == null) return;
    Label original = code.newLabel();
    code.invokestatic(SCHEDULER, "isSimulated", MethodTypeDesc.of(CD_boolean)).ifeq(original);
    int slot = 0;
    for (ClassDesc parameter : hook.type().parameterList()) {
      code.loadLocal(TypeKind.from(parameter), slot);
      slot += TypeKind.from(parameter).slotSize();
    }
    hook.call(code);
    code.return_(TypeKind.from(type.returnType())).labelBinding(original);
  }

  private void emitWithFinally(CodeModel body, Runnable emitFinally) {
    Label start = code.newBoundLabel();
    for (CodeElement element : body) {
      if (element instanceof ReturnInstruction) emitFinally.run();
      emitElement(element);
    }
    Label handler = code.newBoundLabel();
    emitFinally.run();
    code.athrow().exceptionCatchAll(start, handler, handler);
  }

  private void emitElement(CodeElement element) {
    if (element instanceof LabelTarget target) passed.add(target.label());
    switch (element) {
      case BranchInstruction jump when level == Level.SERVER && passed.contains(jump.target()) -> {
        code.loadConstant(Math.floorMod(fullName.hashCode() + passed.size(), BusyLoops.LOOPS));
        code.invokestatic(LOOPS, "iterate", MethodTypeDesc.of(CD_void, CD_int)).with(jump);
      }
      case MonitorInstruction monitor when level != Level.BODIES -> {
        if (level == Level.SHARED_MONITORS) code.dup();
        emitMonitor(monitor.opcode() == Opcode.MONITORENTER ? "enter" : "exit");
        if (level == Level.SHARED_MONITORS) code.with(monitor);
      }
      case InvokeInstruction call when level.includes(Level.LIBRARY) -> emitCall(call);
      case FieldInstruction access -> {
        emitDiskGuard(nameOf(access.owner(), access.name().stringValue()));
        if (!context.statics().redirect(code, access)) code.with(access);
      }
      case ConstantInstruction constant
          when fullName.equals(TIMER_STORE) && TIMER_SLOTS.equals(constant.constantValue()) ->
          code.loadConstant(SIMULATED_TIMER_SLOTS);
      default -> code.with(element);
    }
  }

  private void emitCall(InvokeInstruction call) {
    String callee = nameOf(call.owner(), call.name().stringValue());
    emitFailpoints(callee);
    MethodTypeDesc type =
        withReceiver(call.typeSymbol(), call.owner(), call.opcode() == Opcode.INVOKESTATIC);
    Hooks.Hook hook = context.hooks().redirectionOf(callee, type);
    if (hook != null) {
      hook.call(code);
      return;
    }
    emitDiskGuard(callee);
    code.with(call);
  }

  private void emitDiskGuard(String member) {
    if (level != Level.SERVER) return;
    MethodTypeDesc type = MethodTypeDesc.of(CD_void, CD_String);
    if (member.equals("java.io.RandomAccessFile.<init>"))
      code.dup().invokestatic(FILES, "checkMode", type);
    else if (!member.startsWith("org.") && DURABLE.matcher(member).matches())
      code.ldc(member).invokestatic(FILES, "rejectUnknown", type);
  }

  private void emitFailpoints(String callee) {
    for (Failpoint point : failpoints) {
      if (!point.isBefore(callee)) continue;
      emitHold("atFailpoint", point.name());
      context.placed().add(point.name());
    }
  }

  private void emitHold(String hook, String place) {
    code.ldc(place).invokestatic(HOLDS, hook, MethodTypeDesc.of(CD_void, CD_String));
  }

  private void emitOwnMonitor(String operation) {
    if (isStatic()) code.ldc(owner);
    else code.aload(0);
    emitMonitor(operation);
  }

  private void emitMonitor(String operation) {
    code.invokestatic(MONITOR, operation, MethodTypeDesc.of(CD_void, CD_Object));
  }

  private boolean isStatic() {
    return method.flags().has(AccessFlag.STATIC);
  }

  private static MethodTypeDesc withReceiver(
      MethodTypeDesc type, ClassEntry owner, boolean isStatic) {
    return isStatic ? type : type.insertParameterTypes(0, owner.asSymbol());
  }

  private static String nameOf(ClassEntry owner, String method) {
    return owner.asInternalName().replace('/', '.') + "." + method;
  }
}
