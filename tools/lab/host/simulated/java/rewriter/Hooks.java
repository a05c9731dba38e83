package switchlab.rewriter;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import switchlab.kernel.Redirects;
import switchlab.kernel.Replaces;

/** The methods that are marked with {@link Replaces} or {@link Redirects}, by their targets. */
final class Hooks {
  record Hook(ClassDesc owner, String name, MethodTypeDesc type) {
    void call(CodeBuilder code) {
      code.invokestatic(owner, name, type);
    }

    boolean accepts(MethodTypeDesc call) {
      if (type.parameterCount() != call.parameterCount()) return false;
      for (int i = 0; i < call.parameterCount(); i++) {
        if (!matches(type.parameterType(i), call.parameterType(i))) return false;
      }
      return matches(type.returnType(), call.returnType());
    }

    private static boolean matches(ClassDesc own, ClassDesc other) {
      return own.equals(other) || (own.equals(CD_Object) && !other.isPrimitive());
    }
  }

  private final Map<String, List<Hook>> replacements = new HashMap<>();
  private final Map<String, List<Hook>> redirections = new HashMap<>();
  private final Set<String> missing = new TreeSet<>();

  /**
   * Adds the hooks of some classes. If they are required, each replacement must find its target.
   */
  void add(List<String> classNames, boolean isRequired) throws ClassNotFoundException {
    for (String name : classNames) {
      for (Method method :
          Class.forName(name, false, getClass().getClassLoader()).getDeclaredMethods()) {
        MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
        Hook hook =
            new Hook(ClassDesc.of(name), method.getName(), type.describeConstable().orElseThrow());
        if (method.getAnnotation(Redirects.class) instanceof Redirects mark)
          index(redirections, mark.value(), hook);
        if (method.getAnnotation(Replaces.class) instanceof Replaces mark) {
          index(replacements, mark.value(), hook);
          if (isRequired && !mark.optional()) missing.addAll(List.of(mark.value()));
        }
      }
    }
  }

  /** The hook for the body of a method, or null. The type includes the receiver. */
  Hook replacementOf(String method, MethodTypeDesc type) {
    Hook hook = find(replacements, method, type);
    if (hook == null) hook = find(replacements, method, MethodTypeDesc.of(type.returnType()));
    if (hook != null) missing.remove(method);
    return hook;
  }

  /** The hook for a call, or null. The type includes the receiver. */
  Hook redirectionOf(String method, MethodTypeDesc type) {
    return find(redirections, method, type);
  }

  boolean replacesIn(String className) {
    return replacements.keySet().stream().anyMatch(method -> method.startsWith(className + "."));
  }

  /** The required methods that no class has had. */
  Set<String> missing() {
    return missing;
  }

  private static void index(Map<String, List<Hook>> hooks, String[] methods, Hook hook) {
    for (String method : methods) hooks.computeIfAbsent(method, _ -> new ArrayList<>()).add(hook);
  }

  private static Hook find(Map<String, List<Hook>> hooks, String method, MethodTypeDesc type) {
    for (Hook hook : hooks.getOrDefault(method, List.of())) if (hook.accepts(type)) return hook;
    return null;
  }
}
