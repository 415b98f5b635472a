package tern.spec;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.engine.reflect.ClosedPackageException;
import tern.support.UserError;
import tern.tla.translate.JavaValues;
import tern.tla.wire.ActionSignature;

/// The methods of a driver's class, which are found and called by reflection.
final class DriverMethods {
  /// The exceptions of `Statistics.collect`, `Assume.that` and the like, which are no results.
  private static final Pattern TEST_FRAMEWORK =
      Pattern.compile("net\\.jqwik\\..*|org\\.opentest4j\\.TestAbortedException");

  private final Class<?> type;
  private final JavaValues values;

  /// The methods by their names, each of which begins with a small letter here.
  private final Map<String, List<Method>> methods = new HashMap<>();

  /// The names that an action has if it is performed by one of the `methods`.
  private final Set<String> actionNames = new HashSet<>();

  /// The class of each method that a module of the user hides from Tern.
  private final Map<String, Class<?>> closed = new HashMap<>();

  DriverMethods(Class<?> type, JavaValues values) {
    this.type = type;
    this.values = values;
    findMethods();
    methods.keySet().forEach(it -> actionNames.addAll(List.of(it, capitalised(it))));
  }

  Set<String> names() {
    return methods.keySet();
  }

  /// Whether a method has the parameters of `perform`.
  static boolean takesAnyAction(Method method) {
    return method.getParameterCount() == 1 && method.getParameterTypes()[0] == ActionCall.class;
  }

  /// Collects the instance methods that are not private. A subclass overrides its superclass.
  private void findMethods() {
    var signatures = new HashSet<List<?>>();
    Stream.concat(
            Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredMethods())),
            Stream.of(type.getMethods()))
        .filter(it -> it.getDeclaringClass() != Object.class && !it.isSynthetic())
        .filter(it -> (it.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)
        .filter(it ->
            signatures.add(List.of(it.getName(), List.of(it.getParameterTypes())))
                && isCallable(it))
        .forEach(it ->
            methods.computeIfAbsent(methodName(it.getName()), _ -> new ArrayList<>()).add(it));
  }

  /// Makes a method accessible. Returns false if its module does not allow that.
  private boolean isCallable(Method method) {
    boolean isAccessible = method.trySetAccessible();
    var owner = method.getDeclaringClass();
    if (!isAccessible && !owner.getName().startsWith("java.")) {
      closed.put(methodName(method.getName()), owner);
    }
    return isAccessible;
  }

  /// Throws with the reason if the driver has this method, but Tern cannot call it by that name.
  void explainIfUnusable(String name) {
    var owner = closed.get(name);
    if (owner != null) {
      throw new ClosedPackageException(owner);
    }
    for (var other : names()) {
      if (other.startsWith(name + "$") || other.startsWith(name + "-")) {
        throw misfit(
            "has %s only under the compiled name %s: in Kotlin, add @JvmName(\"%1$s\")"
                .formatted(name, other));
      }
    }
  }

  String className() {
    return type.getSimpleName().isEmpty() ? "The driver" : type.getSimpleName();
  }

  boolean hasMethodFor(String action) {
    return actionNames.contains(action);
  }

  /// Whether a method for an action has more parameters and results than the action has, or a
  /// parameter that is named after a choice in place of the last.
  boolean mayTakeChoices(String action, ActionSignature signature) {
    int parameters = signature.parameters().size();
    return methods.getOrDefault(methodName(action), List.of()).stream()
        .anyMatch(it ->
            it.getParameterCount() + (it.getReturnType() == void.class ? 0 : 1) > parameters
                || ChoiceParameters.namesChoiceAtLastParameter(it, signature));
  }

  /// Returns the method with this name, or null if there is none. Throws if it is overloaded.
  @Nullable Method find(String name) {
    var found = methods.getOrDefault(name, List.of());
    if (found.size() > 1) {
      throw misfit(
          "has %s methods named %s: rename all but one, or make them private"
              .formatted(found.size(), name));
    }
    if (found.stream()
        .flatMap(it -> Stream.of(it.getParameterTypes()))
        .anyMatch(it -> it.getName().equals("kotlin.coroutines.Continuation"))) {
      throw misfit("has %s as a suspend function: use runBlocking inside it".formatted(name));
    }
    return found.isEmpty() ? null : found.getFirst();
  }

  /// Converts the spec's values to the types of a method's parameters. Null stays null.
  Object[] arguments(Method method, List<? extends @Nullable Value> inputs) {
    var parameters = method.getParameters();
    try {
      return IntStream.range(0, parameters.length)
          .mapToObj(i -> argument(parameters[i], inputs.get(i)))
          .toArray();
    } catch (IllegalArgumentException e) {
      throw misfit(
          "has %s with a parameter that does not fit: %s; change the parameter's type"
              .formatted(method.getName(), e.getMessage()));
    }
  }

  private @Nullable Object argument(Parameter parameter, @Nullable Value value) {
    if (value == null && parameter.getType().isPrimitive()) {
      throw new IllegalArgumentException(
          "some steps choose no value for %s, so it must allow null"
              .formatted(parameter.getName()));
    }
    return value == null ? null : values.toJava(parameter.getParameterizedType(), value);
  }

  @Nullable Object invoke(Object driver, Method method, Object... arguments)
      throws InvocationTargetException {
    try {
      return method.invoke(driver, arguments);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("only accessible methods are collected", e);
    } catch (InvocationTargetException e) {
      if (TEST_FRAMEWORK.matcher(e.getTargetException().getClass().getName()).matches()) {
        throw new UserError(
            "%s uses jqwik or an assumption in %s(), which does not run on the test's thread: move that call into the test"
                .formatted(className(), method.getName()),
            e.getTargetException());
      }
      throw e;
    }
  }

  static String methodName(String action) {
    return Character.toLowerCase(action.charAt(0)) + action.substring(1);
  }

  private static String capitalised(String method) {
    return Character.toUpperCase(method.charAt(0)) + method.substring(1);
  }

  /// Returns the error for a driver that does not fit its spec.
  UserError misfit(String problem) {
    return new UserError(className() + " " + problem);
  }
}
