package tern.checker.model;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours;

/// What a model names to be checked that only TLC can check: operators of the spec that the kernel
/// does not know. What the kernel knows by its name is checked in every model, named or not.
///
/// @param behaviours those that the model names: liveness needs a fair specification
/// @param all in the order of the file, invariants first
/// @param module the module beside the model, if it defines some of them
public record SpecProperties(Behaviours behaviours, List<Named> all, @Nullable Path module) {
  /// Nothing.
  public static final SpecProperties NONE =
      new SpecProperties(new Behaviours.Specification("Spec"), List.of(), null);

  /// A property.
  ///
  /// @param invariant whether it is claimed of every state, and not of behaviours
  /// @param place `file:line` of where it is named
  public record Named(String name, boolean invariant, String place) {}

  public SpecProperties {
    all = List.copyOf(all);
  }

  public boolean has(String name) {
    return all.stream().anyMatch(property -> property.name().equals(name));
  }

  /// The names as a list in a sentence.
  public String names() {
    return all.stream().map(Named::name).collect(Collectors.joining(", "));
  }

  /// A model that checks nothing but some of them.
  public Config only(List<Named> some, Config model) {
    return model
        .over(behaviours)
        .checking(
            some.stream().filter(Named::invariant).map(Named::name).toList(),
            some.stream().filter(property -> !property.invariant()).map(Named::name).toList());
  }
}
