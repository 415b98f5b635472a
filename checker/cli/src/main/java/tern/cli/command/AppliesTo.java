package tern.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The kinds of protocol to which an option applies. A [BindingCommand] refuses the option for any
/// other kind. An option without this annotation applies to all.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface AppliesTo {
  ProtocolKind[] value();

  /// The kinds of protocol that a user can name on the command line.
  enum ProtocolKind {
    CEPH_MODEL,
    JAVA_CLASS,
    TLA_SPEC
  }
}
