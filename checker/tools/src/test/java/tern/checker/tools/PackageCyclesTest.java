package tern.checker.tools;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.engine.Internal;

class PackageCyclesTest {
  /// The packages that count as one. In each group, stable types cannot move out of a package that
  /// both calls its helpers and defines the types that they use.
  private static final List<String> GROUPS =
      List.of("tern\\.kernel(?!\\.(cluster|invariant|client)).*");

  private static final class ByPackage implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      var name = type.getPackageName();
      return name.startsWith("tern.")
          ? SliceIdentifier.of(GROUPS.stream().filter(name::matches).findFirst().orElse(name))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "packages";
    }
  }

  @Test
  @Tag("exhaustive")
  void packagesHaveNoCycles() {
    var classes =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("tern");

    slices()
        .assignedFrom(new ByPackage())
        .should()
        .beFreeOfCycles()
        // A package that is marked as internal uses no code of the annotation's package.
        .ignoreDependency(simpleName("package-info"), equivalentTo(Internal.class))
        .check(classes);
  }
}
