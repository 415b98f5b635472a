package tern.engine.explore;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/// Tests that the engine depends only on the JDK, and not on Ceph's protocol.
class DependenciesTest {
  @Test
  void theEngineKnowsNothingOfTheProtocolNorOfTheRestOfTheChecker() {
    var engine =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("tern.checker.engine", "tern.engine", "tern.harness");
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("tern.kernel..", "io.vavr..")
        .orShould()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "tern.checker.engine..",
            "tern.engine..",
            "tern.harness..",
            "java..",
            "jdk..",
            "org.jspecify.annotations")
        .check(engine);
  }
}
