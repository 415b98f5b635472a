package tern.ceph;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import tern.binding.Binding;
import tern.binding.Capabilities;
import tern.binding.JavaSources;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.scenario.TestSource;
import tern.checker.value.Str;
import tern.support.OutputFile;
import tern.support.UserError;
import tern.tla.trace.ValuePath;

/// Builds and writes a JUnit source file with one test for each added trace.
public final class TestFile implements Capabilities.TestWriter {
  private static final Pattern CLASS_FILE =
      Pattern.compile("([A-Z][\\p{L}\\p{Nd}\\p{Mn}\\p{Mc}_]*)\\.java");

  private final Path file;
  private final String packageName;
  private final String className;
  private final List<TestSource.Case> cases = new ArrayList<>();

  public TestFile(Path file) {
    var matcher = CLASS_FILE.matcher(OutputFile.name(file));
    if (!matcher.matches()) {
      throw new UserError(
          file
              + " is not a valid name for a Java class: start with a capital letter and end with .java");
    }
    this.file = file;
    this.className = matcher.group(1);
    this.packageName = JavaSources.packageOf(OutputFile.directory(file));
    if (!TestSource.isFree(className)) {
      throw new UserError(
          "cannot write %s: the test already uses a class named %s; choose another name"
              .formatted(file, className));
    }
    if (!packageName.isEmpty() && !SourceVersion.isName(packageName)) {
      throw new UserError(
          "cannot write %s: its directory implies the package %s, which is not a valid Java name"
              .formatted(file, packageName));
    }
    OutputFile.check(file, TestSource::isGenerated);
  }

  /// A test can check a final state, but not an infinite behaviour. So this method rejects a
  /// liveness counterexample, unless it also ends in a safety violation.
  @Override
  public void add(Path source, Binding<?, ?, ?> binding, ValuePath behaviour) {
    if (!(binding instanceof CephBinding ceph)) {
      throw new UserError(
          source + " is not a trace of Ceph's protocol, as the traces before it are");
    }
    var path = KernelMachine.path(behaviour.withoutStuttering());
    if (behaviour.repeated().isPresent() && KernelViolation.at(ceph.model(), path).isEmpty()) {
      throw new UserError(
          source
              + " is a liveness counterexample, which never ends; --as-test needs a finite trace");
    }
    add(ceph, behaviour);
  }

  public void add(CephBinding ceph, ValuePath behaviour) {
    var steps = behaviour.withoutStuttering();
    var title =
        "Model %s (%s), %s steps"
            .formatted(ceph.file().name(), ceph.protocol(), steps.moves().size());
    if (!(ceph.config().constant("Shape") instanceof Str shape)) {
      throw new UserError(
          "cannot write %s: a generated test needs a named topology from Shapes.tla, but %s defines its own"
              .formatted(file, ceph.file().path()));
    }
    var path = KernelMachine.path(steps);
    var violated =
        ceph.own().properties().stream()
            .map(KernelViolation.Broken::new)
            .filter(it -> it.firstStepIn(ceph.model(), path).isPresent())
            .map(KernelViolation::name)
            .toList();
    if (!violated.isEmpty() && KernelViolation.at(ceph.model(), path).isEmpty()) {
      throw new UserError(
          "the trace violates %s, which a generated test cannot evaluate; keep the trace, and use tern explain"
              .formatted(String.join(", ", violated)));
    }
    cases.add(new TestSource.Case(title, shape.text(), ceph.model(), path));
  }

  @Override
  public void write() {
    var text = TestSource.of(packageName, className, cases);
    OutputFile.write(file, text, old -> TestSource.isUnedited(old, text));
  }
}
