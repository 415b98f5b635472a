package tern.kernel;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tern.kernel.journal.Segments;

/// Checks that the kernel is a pure function, by allowing it only a fixed list of dependencies.
final class PurityTest {
  private static final JavaClasses KERNEL =
      new ClassFileImporter()
          .importUrl(Kernel.class.getProtectionDomain().getCodeSource().getLocation());

  private static final DescribedPredicate<JavaClass> THE_WORLD =
      belongToAnyOf(
          System.class,
          Runtime.class,
          Process.class,
          ProcessBuilder.class,
          Thread.class,
          ThreadLocal.class);

  private static final DescribedPredicate<JavaClass> VALUES =
      resideInAnyPackage(
              "tern.kernel..",
              "org.jspecify.annotations",
              "io.vavr",
              "io.vavr.collection",
              "io.vavr.control",
              "java.lang",
              "java.lang.annotation",
              "java.lang.invoke",
              "java.lang.runtime",
              "java.util.function")
          .or(belongToAnyOf(Comparator.class, Iterator.class, Objects.class))
          .as("are the language, functions, persistent collections or the kernel itself");

  /// The allowed list excludes `java.io`, `java.nio`, `java.net`, `java.time`, `java.util.Random`,
  /// `java.util.concurrent`, and the mutable `java.util.List`, `Map` and `Set`.
  @Test
  void theKernelDependsOnlyOnValueTypes() {
    classes().should().onlyDependOnClassesThat(VALUES).check(KERNEL);
  }

  @Test
  void theKernelUsesNoInputOutputOrRandomness() {
    noClasses().should().dependOnClassesThat(THE_WORLD).check(KERNEL);
    noClasses().should().callMethod(Math.class, "random").check(KERNEL);
  }

  /// [Step] depends on [Mds] and on the journal, so the reverse would be an import cycle.
  @Test
  void theStateAndTheJournalDoNotDependOnSteps() {
    noClasses()
        .that(belongToAnyOf(Mds.class).or(resideInAnyPackage("tern.kernel.journal")))
        .should()
        .dependOnClassesThat(belongToAnyOf(Step.class))
        .check(KERNEL);
    noClasses()
        .that(belongToAnyOf(Mds.class))
        .should()
        .dependOnClassesThat(belongToAnyOf(Segments.class))
        .check(KERNEL);
  }

  @Test
  void everyFieldIsFinal() {
    fields().should().beFinal().allowEmptyShould(true).check(KERNEL);
  }
}
