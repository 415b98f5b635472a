package tern.page.instead;

import org.teavm.extension.spi.substitution.SubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/// Lists for the TeaVM compiler the classes that are replaced in the browser, each by the class of
/// the same simple name in this package.
public final class Substitutes implements SubstitutionPolicy {
  @Override
  public void contribute(SubstitutionSink sink) {
    replace(sink, "tern.words.codec", "Anatomy");
    replace(sink, "tern.tla.trace", "JsonParsing");
    replace(sink, "tern.tla", "ReadOnly");
    replace(sink, "java.util.concurrent.locks", "ReentrantLock");
  }

  private static void replace(SubstitutionSink sink, String location, String name) {
    sink.selectClasses((location + "." + name)::equals)
        .replacePackage(location, Substitutes.class.getPackageName());
  }
}
