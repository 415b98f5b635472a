package tern.page;

import java.nio.file.Path;
import tern.checker.model.ModelFile;
import tern.words.codec.ConstantLines;
import tern.words.codec.ModelCodec;

/// The clone that the tests run in.
final class Clone {
  static final Path HOME = Path.of(System.getProperty("tern.home", "../.."));

  private Clone() {}

  /// The constants of a model, as the page has them.
  static String config(String model) {
    return ConstantLines.write(
        ModelFile.find(HOME.resolve("spec/models"), model).config().constants(),
        ModelCodec.DEFAULTS);
  }
}
