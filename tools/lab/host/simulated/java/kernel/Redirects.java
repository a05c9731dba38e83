package switchlab.kernel;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a static method that rewritten classes call instead of another. Unlike {@link Replaces},
 * this works for native methods, and the hook can call the original. It takes the receiver and the
 * arguments.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Redirects {
  /** The called methods, as {@code package.Class.method}. */
  String[] value();
}
