package tern.tools;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.support.TextFiles;
import tern.tools.coverage.AllModels;

@Tag("exhaustive")
class PackageCyclesTest {
  /// The packages that count as one. Stable types cannot move out of a package that both calls its
  /// helpers and defines the types that they use.
  private static final String KERNEL = "tern\\.kernel(?!\\.(cluster|invariant|client)).*";

  /// The floor of the types in `tern.harness` that the picture does not name.
  private static final String DECLARE = "declare";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("tern");

  /// The rows of the picture in `architecture.md`, from the top: a floor, its job, and its types in
  /// `tern.harness`.
  private static final List<List<String>> PICTURE =
      TextFiles.read(AllModels.HOME.resolve("docs/architecture.md"))
          .lines()
          .filter(it -> it.matches("│ [a-z].*"))
          .map(it -> Stream.of(it.split("│")).skip(1).map(String::strip).toList())
          .toList();

  /// Returns the floor of a class of the engine, and the package of any other.
  private static String floor(JavaClass type) {
    var name = type.getPackageName();
    if (!name.equals("tern.harness")) {
      return name.matches(KERNEL) ? "tern.kernel" : name.replace("tern.engine.", "");
    }
    var outermost = type.getName().substring(name.length() + 1).replaceFirst("\\$.*", "");
    return PICTURE.stream()
        .filter(row -> List.of(row.getLast().split(", ")).contains(outermost))
        .map(List::getFirst)
        .findFirst()
        .orElse(DECLARE);
  }

  private static final class ByPackage implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return type.getPackageName().startsWith("tern.")
          ? SliceIdentifier.of(floor(type))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "packages";
    }
  }

  @Test
  void eachFloorUsesOnlyThoseBelowIt() {
    var floors = PICTURE.stream().map(List::getFirst).toList();
    var found = new TreeSet<String>();
    var upward = new TreeSet<String>();
    for (var type : CLASSES) {
      if (type.getPackageName().matches("tern\\.(harness|checker\\.engine|engine\\..*)")) {
        found.add(floor(type));
        var above = floors.subList(0, Math.max(0, floors.indexOf(floor(type))));
        type.getDirectDependenciesFromSelf().stream()
            .filter(it -> above.contains(floor(it.getTargetClass())))
            .forEach(it -> upward.add(it.getDescription()));
      }
    }
    assertEquals(new TreeSet<>(floors), found);
    assertEquals(Set.of(), upward);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().assignedFrom(new ByPackage()).should().beFreeOfCycles().check(CLASSES);
  }
}
