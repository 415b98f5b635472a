package tern.harness;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The tag of a record in the TLA+ spec, such as `"1a"` in `[type |-> "1a", bal |-> 0]`. Tern
/// infers a tag that is not the record's name, unless another record of the same sealed type has
/// the same components.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SpecTag {
  String value();
}
