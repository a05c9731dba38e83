package switchlab.rewriter;

import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.classfile.Attribute;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.*;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.*;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Hashes what a method does, and what a class declares. Line numbers, the order of the constant
 * pool, and the numbers in the names of lambdas and accessors do not count, because a change to one
 * method shifts those of the others.
 */
final class Fingerprints {
  private static final String LAMBDA = "lambda$";

  /** Serialization looks for these private methods. */
  private static final Set<String> SERIALIZATION =
      Set.of("readObject", "readObjectNoData", "readResolve", "writeObject", "writeReplace");

  /** By {@code package/Class.method}. */
  private final Map<String, String> stableNames = new HashMap<>();

  Fingerprints(Collection<ClassModel> classes) {
    for (ClassModel model : classes) {
      String owner = model.thisClass().asInternalName() + ".";
      List<String> lambdas = new ArrayList<>();
      for (MethodModel method : model.methods()) {
        String name = method.methodName().stringValue();
        if (isAccessor(method)) stableNames.put(owner + name, "access$" + ofCode(method));
        else if (isSynthetic(method) && name.startsWith(LAMBDA)) lambdas.add(name);
      }
      lambdas.sort(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()));
      Map<String, Integer> counts = new HashMap<>();
      for (String name : lambdas) {
        String prefix = name.substring(0, name.lastIndexOf('$') + 1);
        stableNames.put(owner + name, prefix + counts.merge(prefix, 1, Integer::sum));
      }
    }
  }

  /** An accessor counts as a part of each method that calls it. */
  static boolean isAccessor(MethodModel method) {
    return isSynthetic(method) && method.methodName().stringValue().startsWith("access$");
  }

  /** A lambda is numbered among those of its own method. */
  String stableName(String owner, String method) {
    return method.indexOf('$') < 0
        ? method
        : stableNames.getOrDefault(owner + "." + method, method);
  }

  String ofCode(MethodModel method) {
    CodeModel code = method.code().orElseThrow();
    List<CodeElement> elements = code.elementList();
    Map<Label, Integer> places = new HashMap<>();
    int place = 0;
    for (CodeElement element : elements) {
      if (element instanceof LabelTarget target) places.put(target.label(), place);
      else if (element instanceof Instruction) place++;
    }
    List<Object> parts = new ArrayList<>(List.of(method.flags().flagsMask()));
    for (CodeElement element : elements) {
      if (element instanceof Instruction instruction) parts.add(partsOf(instruction, places));
    }
    for (ExceptionCatch handler : code.exceptionHandlers()) {
      parts.add(handler.catchType().map(ClassEntry::asInternalName));
      for (Label label : List.of(handler.tryStart(), handler.tryEnd(), handler.handler()))
        parts.add(places.get(label));
    }
    return hashOf(parts);
  }

  /** All that linking, overriding and reflection see of a class. */
  static String ofDeclaration(ClassModel model) {
    List<Object> parts = new ArrayList<>(List.of(model.flags().flagsMask(), attributesOf(model)));
    parts.add(model.superclass().map(ClassEntry::asInternalName));
    parts.add(model.interfaces().stream().map(ClassEntry::asInternalName).toList());
    for (InnerClassesAttribute nested : model.findAttributes(Attributes.innerClasses())) {
      for (InnerClassInfo info : nested.classes())
        if (info.innerClass().equals(model.thisClass())) parts.add(info.flagsMask());
    }
    for (FieldModel field : model.fields()) {
      int flags = field.flags().flagsMask();
      parts.add(List.of(field.fieldName(), field.fieldType(), flags, attributesOf(field)));
    }
    for (MethodModel method : model.methods()) {
      if (!isDeclared(method)) continue;
      int flags = method.flags().flagsMask() & ~ACC_SYNCHRONIZED;
      parts.add(List.of(method.methodName(), method.methodType(), flags, attributesOf(method)));
      if (method.methodName().equalsString(INIT_NAME)) parts.add(parameterNames(method));
    }
    return hashOf(parts);
  }

  static String hashOf(List<?> parts) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-1").digest(parts.toString().getBytes(UTF_8));
      return HexFormat.of().formatHex(hash, 0, 8);
    } catch (NoSuchAlgorithmException thrown) {
      throw new IllegalStateException(thrown);
    }
  }

  private Object partsOf(Instruction instruction, Map<Label, Integer> places) {
    // The opcode of a constant depends on its position in the pool.
    if (instruction instanceof ConstantInstruction constant)
      return partsOf(constant.constantValue());
    Object operands =
        switch (instruction) {
          case InvokeInstruction call -> {
            String owner = call.owner().asInternalName();
            yield List.of(owner, stableName(owner, call.name().stringValue()), call.type());
          }
          case InvokeDynamicInstruction call ->
              List.of(
                  call.name(),
                  call.type(),
                  partsOf(call.bootstrapMethod()),
                  call.bootstrapArgs().stream().map(this::partsOf).toList());
          case FieldInstruction access ->
              List.of(access.owner().name(), access.name(), access.type());
          case LoadInstruction load -> load.slot();
          case StoreInstruction store -> store.slot();
          case IncrementInstruction increment -> List.of(increment.slot(), increment.constant());
          case BranchInstruction jump -> places.get(jump.target());
          case TableSwitchInstruction table ->
              partsOf(table.cases(), table.defaultTarget(), places);
          case LookupSwitchInstruction table ->
              partsOf(table.cases(), table.defaultTarget(), places);
          case NewObjectInstruction creation -> creation.className().name();
          case NewPrimitiveArrayInstruction creation -> creation.typeKind();
          case NewReferenceArrayInstruction creation -> creation.componentType().name();
          case NewMultiArrayInstruction creation ->
              List.of(creation.arrayType().name(), creation.dimensions());
          case TypeCheckInstruction check -> check.type().name();
          case DiscontinuedInstruction.JsrInstruction jump -> places.get(jump.target());
          case DiscontinuedInstruction.RetInstruction jump -> jump.slot();
          default -> "";
        };
    return List.of(instruction.opcode(), operands);
  }

  private Object partsOf(ConstantDesc constant) {
    return switch (constant) {
      case DirectMethodHandleDesc handle -> {
        String type = handle.owner().descriptorString();
        String name = stableName(type.substring(1, type.length() - 1), handle.methodName());
        yield List.of(handle.kind(), type, name, handle.lookupDescriptor());
      }
      case java.lang.invoke.TypeDescriptor type -> type.descriptorString();
      case String text -> List.of(text.length(), text);
      default -> List.of(constant.getClass().getName(), constant);
    };
  }

  private static Object partsOf(
      List<SwitchCase> cases, Label otherwise, Map<Label, Integer> places) {
    return List.of(
        cases.stream().map(each -> each.caseValue() + ":" + places.get(each.target())).toList(),
        places.get(otherwise));
  }

  /** Nothing can override the other methods, and only code that names them calls them. */
  private static boolean isDeclared(MethodModel method) {
    String name = method.methodName().stringValue();
    if (isSynthetic(method)) return method.flags().has(AccessFlag.BRIDGE);
    return !method.flags().has(AccessFlag.PRIVATE)
        || name.equals(INIT_NAME)
        || SERIALIZATION.contains(name)
        || method.code().isEmpty()
        || method.findAttribute(Attributes.runtimeVisibleAnnotations()).isPresent();
  }

  private static List<Object> attributesOf(AttributedElement element) {
    List<Object> parts = new ArrayList<>();
    for (Attribute<?> attribute : element.attributes()) {
      switch (attribute) {
        case ConstantValueAttribute constant -> parts.add(constant.constant().constantValue());
        case SignatureAttribute generics -> parts.add(generics.signature());
        case RuntimeVisibleAnnotationsAttribute marks -> parts.add(marks.annotations());
        case RuntimeVisibleParameterAnnotationsAttribute marks ->
            parts.add(marks.parameterAnnotations());
        case AnnotationDefaultAttribute value -> parts.add(value.defaultValue());
        case ExceptionsAttribute thrown -> parts.add(thrown.exceptions());
        case MethodParametersAttribute names -> parts.add(names.parameters());
        case PermittedSubclassesAttribute sealed -> parts.add(sealed.permittedSubclasses());
        default -> {}
      }
    }
    return parts;
  }

  /** Fastjson reads them from the debug information, to match them with the keys of an object. */
  private static List<String> parameterNames(MethodModel constructor) {
    return constructor.code().orElseThrow().findAttributes(Attributes.localVariableTable()).stream()
        .flatMap(table -> table.localVariables().stream())
        .filter(variable -> variable.startPc() == 0)
        .map(variable -> variable.name().stringValue())
        .toList();
  }

  private static boolean isSynthetic(MethodModel method) {
    return method.flags().has(AccessFlag.SYNTHETIC);
  }
}
