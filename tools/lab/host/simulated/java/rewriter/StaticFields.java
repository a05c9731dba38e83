package switchlab.rewriter;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Gives each process its own static fields. They move to a generated holder class, and the static
 * initializer runs again when a process first uses one. A class loader for each process would do
 * the same, but the JVM would then compile a server anew at every restart.
 */
final class StaticFields {
  static final String HOLDER_SUFFIX = "$$Statics";
  static final String INITIALIZER = "initialize$statics";

  private static final ClassDesc PROCESS = ClassDesc.of("switchlab.kernel.SimulatedProcess");
  private static final Pattern IMMUTABLE_TYPES =
      Pattern.compile(".|L.*/(String|Logger|Charset|Pattern|AttributeKey);");

  private final Map<String, ClassModel> classes = new HashMap<>();
  private final Map<String, Integer> holderNumbers = new HashMap<>();

  void add(ClassModel model) {
    String name = model.thisClass().asInternalName();
    classes.put(name, model);
    if (hasState(model)) holderNumbers.put(name, holderNumbers.size());
  }

  boolean hasHolder(ClassModel model) {
    return holderNumbers.containsKey(model.thisClass().asInternalName());
  }

  /** Whether a field moves to the holder, if its class has one. */
  static boolean moves(FieldModel field) {
    return field.flags().has(AccessFlag.STATIC)
        && field.findAttribute(Attributes.constantValue()).isEmpty();
  }

  /** Emits the access to a field that has moved. Returns false for any other field. */
  boolean redirect(CodeBuilder code, FieldInstruction access) {
    if (access.opcode() != Opcode.GETSTATIC && access.opcode() != Opcode.PUTSTATIC) return false;
    String field = access.name().stringValue();
    ClassDesc holder = holderOf(classes.get(access.owner().asInternalName()), field);
    if (holder == null) return false;
    // The original instruction loads this class, and the gate relies on the list of loaded ones.
    code.ldc(access.owner()).pop();
    ClassDesc type = access.typeSymbol();
    code.invokestatic(holder, "get", MethodTypeDesc.of(holder));
    if (access.opcode() == Opcode.GETSTATIC) code.getfield(holder, field, type);
    else if (TypeKind.from(type).slotSize() == 1) code.swap().putfield(holder, field, type);
    else code.dup_x2().pop().putfield(holder, field, type);
    return true;
  }

  byte[] generateHolder(ClassModel model) {
    ClassDesc holder = holderName(model);
    return ClassRewriter.FILES.build(
        holder,
        builder -> {
          for (FieldModel field : model.fields()) {
            if (moves(field)) builder.withField(field.fieldName(), field.fieldType(), ACC_PUBLIC);
          }
          builder.withMethodBody(
              INIT_NAME,
              MTD_void,
              0,
              code -> code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void).return_());
          builder.withMethodBody(
              "get",
              MethodTypeDesc.of(holder),
              ACC_PUBLIC | ACC_STATIC,
              code -> emitGetOrCreate(code, model));
        });
  }

  private void emitGetOrCreate(CodeBuilder code, ClassModel model) {
    ClassDesc holder = holderName(model);
    int number = holderNumbers.get(model.thisClass().asInternalName());
    Label create = code.newLabel();
    code.loadConstant(number)
        .invokestatic(PROCESS, "statics", MethodTypeDesc.of(CD_Object, CD_int));
    code.dup().ifnull(create).checkcast(holder).areturn();
    code.labelBinding(create).pop().new_(holder).dup().invokespecial(holder, INIT_NAME, MTD_void);
    code.dup().loadConstant(number);
    code.invokestatic(PROCESS, "setStatics", MethodTypeDesc.of(CD_void, CD_Object, CD_int));
    if (model.methods().stream()
        .anyMatch(method -> method.methodName().equalsString(CLASS_INIT_NAME))) {
      code.invokestatic(model.thisClass().asSymbol(), INITIALIZER, MTD_void);
    }
    code.areturn();
  }

  /** An instruction may name a subclass of the class that declares the field. */
  private ClassDesc holderOf(ClassModel model, String name) {
    if (model == null) return null;
    for (FieldModel field : model.fields()) {
      if (field.fieldName().equalsString(name))
        return hasHolder(model) && moves(field) ? holderName(model) : null;
    }
    return holderOf(classes.get(model.superclass().orElseThrow().asInternalName()), name);
  }

  private static ClassDesc holderName(ClassModel model) {
    return ClassDesc.ofInternalName(model.thisClass().asInternalName() + HOLDER_SUFFIX);
  }

  /** Enumerations stay shared, because the JDK and other libraries cache their constants. */
  private static boolean hasState(ClassModel model) {
    if (model.flags().has(AccessFlag.ENUM) || model.flags().has(AccessFlag.INTERFACE)) return false;
    return model.fields().stream().anyMatch(field -> moves(field) && !isConstant(field));
  }

  private static boolean isConstant(FieldModel field) {
    boolean isImmutable = IMMUTABLE_TYPES.matcher(field.fieldType().stringValue()).matches();
    return field.flags().has(AccessFlag.FINAL)
        && (isImmutable || field.flags().has(AccessFlag.SYNTHETIC));
  }
}
