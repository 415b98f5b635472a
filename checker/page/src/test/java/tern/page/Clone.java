package tern.page;

import java.nio.file.Path;
import tern.ceph.codec.ConstantLines;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.ModelFile;

/// Locates the files of the repository in which the tests run.
final class Clone {
  static final Path HOME = Path.of(System.getProperty("tern.home", "../.."));

  private Clone() {}

  /// Returns the constants of a model in the page's format.
  static String config(String model) {
    return ConstantLines.write(
        ModelFile.find(HOME.resolve("spec/models"), model).config().constants(),
        ModelCodec.DEFAULTS);
  }
}
