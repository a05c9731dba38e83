package switchlab.kernel;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a static method that simulated threads run instead of another method's body. It takes the
 * receiver and the arguments, for which {@code Object} matches any class, or else nothing.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Replaces {
  /** The replaced methods, as {@code package.Class.method}. */
  String[] value();

  /** Whether a build may lack these methods. */
  boolean optional() default false;
}
