package tern.spark;

import java.io.Serializable;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.spark.api.java.JavaSparkContext;
import tern.binding.Binding;
import tern.binding.load.UserCodeErrors;
import tern.binding.user.UserBinding;
import tern.support.UserError;

/// A model or a user's class in a form that tasks can carry. An executor reads none of the driver's
/// files.
///
/// @param id the identity that all deserialised copies share
record ShippedBinding(UUID id, Recipe recipe) implements Serializable {
  /// The bindings that this JVM has built. Each task gets a copy of its own of a shipped binding,
  /// so only a static field can let the tasks of an executor share one.
  private static final Map<UUID, Binding<?, ?, ?>> BUILT = new ConcurrentHashMap<>();

  /// The means of building the binding in an executor.
  interface Recipe extends Serializable {
    Binding<?, ?, ?> build();
  }

  static ShippedBinding of(Binding<?, ?, ?> binding, JavaSparkContext context) {
    return new ShippedBinding(UUID.randomUUID(), BindingRecipes.of(binding, context));
  }

  /// Returns the binding, which each JVM builds once.
  Binding<?, ?, ?> get() {
    return BUILT.computeIfAbsent(id, _ -> recipe.build());
  }

  /// Applies `work` to the binding, and reports an exception of a user's class as a command does.
  <T> T apply(Function<Binding<?, ?, ?>, T> work) {
    var binding = get();
    try {
      return UserCodeErrors.guard(
          () -> binding instanceof UserBinding ? binding.name() : "", () -> work.apply(binding));
    } catch (UserError e) { // the driver may be unable to deserialise its cause
      throw new UserError(
          e.getCause() instanceof NoClassDefFoundError missing
              ? lacks("the class " + String.valueOf(missing.getMessage()).replace('/', '.'))
              : String.valueOf(e.getMessage()));
    }
  }

  /// Returns the error message for something that the executors cannot find.
  static String lacks(String what) {
    return "the executors lack " + what + "; name its directory or jar in --class-path";
  }
}
