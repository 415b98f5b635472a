package tern.tools;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/// Finds the test methods that a build has compiled but not run. `.ci/run` calls it, because a test
/// that a tag, Surefire or an engine overlooks would leave the build green.
final class TestCensus {
  private static final Set<String> ANNOTATIONS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "Property", "Example");

  /// The measurements that only the profiles `mutants` and `kills` run.
  private static final String MEASUREMENTS = "(MutationAnalysis|FieldTrials)#.*";

  private TestCensus() {}

  /// Exits with 1 if a test has not run. The arguments are the modules' build directories.
  static void main(String[] targets) throws Exception {
    var missing = new TreeSet<String>();
    for (var target : targets) {
      missing.addAll(notRun(Path.of(target)));
    }
    missing.forEach(it -> System.err.println("not run: " + it));
    System.exit(missing.isEmpty() ? 0 : 1);
  }

  /// Returns the tests of a module that are in no report, or were skipped, as `class#method`.
  static SortedSet<String> notRun(Path target)
      throws IOException, ParserConfigurationException, SAXException {
    var tests = new TreeSet<String>();
    var superclasses = new HashMap<String, String>();
    for (var file : files(target.resolve("test-classes"), ".class")) {
      var type = ClassFile.of().parse(file);
      var name = type.thisClass().asSymbol().displayName();
      type.superclass().ifPresent(it -> superclasses.put(name, it.asSymbol().displayName()));
      type.methods().stream()
          .filter(TestCensus::isTest)
          .forEach(it -> tests.add(name + "#" + it.methodName().stringValue()));
    }
    var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    for (var file : files(target.resolve("surefire-reports"), ".xml")) {
      var cases = parser.parse(file.toFile()).getElementsByTagName("testcase");
      for (int i = 0; i < cases.getLength(); i++) {
        var test = (Element) cases.item(i);
        // JUnit reports the package of a class, and jqwik does not.
        var type = test.getAttribute("classname").replaceFirst(".*\\.", "");
        var name = type + "#" + test.getAttribute("name").split("\\W", 2)[0];
        if (test.getElementsByTagName("skipped").getLength() == 0) {
          if (!tests.remove(name)) { // an inherited test is reported under the subclass
            tests.remove(superclasses.get(type) + name.substring(type.length()));
          }
        }
      }
    }
    tests.removeIf(it -> it.matches(MEASUREMENTS));
    return tests;
  }

  private static boolean isTest(MethodModel method) {
    return method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
        .flatMap(it -> it.annotations().stream())
        .anyMatch(it -> ANNOTATIONS.contains(it.classSymbol().displayName()));
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    try (var files = Files.walk(directory)) {
      return files.filter(it -> it.toString().endsWith(suffix)).toList();
    }
  }
}
