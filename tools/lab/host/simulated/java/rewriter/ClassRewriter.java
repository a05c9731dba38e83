package switchlab.rewriter;

import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites one class at a time.
 *
 * @param placed receives the names of the failpoints that were found
 */
record ClassRewriter(
    Hooks hooks,
    StaticFields statics,
    Inventory inventory,
    List<Failpoint> failpoints,
    Set<String> placed) {
  /** The simulator's JVM verifies no bytecode, so it needs no stack maps. */
  static final ClassFile FILES =
      ClassFile.of(
          ClassFile.StackMapsOption.DROP_STACK_MAPS, ClassFile.DeadCodeOption.KEEP_DEAD_CODE);

  /** How much of a class changes. Each level includes those before it. */
  enum Level {
    /** Only the bodies that have a replacement. */
    BODIES,
    /** Simulated monitors guard the real ones, which the JVM's own threads still need. */
    SHARED_MONITORS,
    /** Calls are redirected, and monitors are only simulated. */
    LIBRARY,
    /** Loops can be preempted, and threads can be held. */
    SERVER;

    boolean includes(Level other) {
      return compareTo(other) >= 0;
    }
  }

  byte[] rewrite(ClassModel model, Level level) {
    Map<MethodModel, Integer> rows = inventory.rowsOf(model);
    return FILES.transformClass(
        model,
        (builder, element) -> {
          switch (element) {
            case FieldModel field when statics.hasHolder(model) && StaticFields.moves(field) -> {}
            case MethodModel method when method.code().isPresent() ->
                rewrite(builder, model, method, level, rows.get(method));
            default -> builder.with(element);
          }
        });
  }

  private void rewrite(
      ClassBuilder builder, ClassModel model, MethodModel method, Level level, Integer row) {
    String original = method.methodName().stringValue();
    String name =
        original.equals(CLASS_INIT_NAME) && statics.hasHolder(model)
            ? StaticFields.INITIALIZER
            : original;
    int dropped = level.includes(Level.LIBRARY) ? ClassFile.ACC_SYNCHRONIZED : 0;
    builder.withMethod(
        name,
        method.methodTypeSymbol(),
        method.flags().flagsMask() & ~dropped,
        copy -> {
          for (MethodElement element : method) {
            switch (element) {
              case AccessFlags _ -> {}
              case CodeModel body ->
                  copy.withCode(
                      code -> new MethodRewriter(this, level, method, name, code).emit(body, row));
              default -> copy.with(element);
            }
          }
        });
  }
}
