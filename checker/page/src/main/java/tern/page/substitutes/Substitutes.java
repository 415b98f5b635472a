package tern.page.substitutes;

import org.teavm.extension.spi.substitution.SubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/// Tells the TeaVM compiler which classes to replace in the browser. Each is replaced by the class
/// in this package that has the same simple name.
public final class Substitutes implements SubstitutionPolicy {
  @Override
  public void contribute(SubstitutionSink sink) {
    replace(sink, "tern.ceph.codec", "KernelReflection");
    replace(sink, "tern.tla.trace", "JsonParsing");
    replace(sink, "tern.support", "ReadOnly");
    replace(sink, "java.util.concurrent.locks", "ReentrantLock");
  }

  private static void replace(SubstitutionSink sink, String location, String name) {
    sink.selectClasses((location + "." + name)::equals)
        .replacePackage(location, Substitutes.class.getPackageName());
  }
}
