package tern.ceph.model.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import tern.support.FilesInUse;
import tern.support.TextFiles;
import tern.support.UserError;

/// Reads a model file in any encoding that an editor may use. In a model file, only comments can
/// contain non-ASCII characters.
final class ModelText {
  /// The maximum size of a model file, in bytes. Even a model with long comments is several hundred
  /// times smaller.
  static final int MAX_BYTES = 1 << 20;

  private ModelText() {}

  /// Returns the text of a file; throws a [UserError] if it cannot be read.
  static String read(Path file) {
    if (Files.isDirectory(file)) {
      throw new UserError(file + " is a directory");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new UserError(file + " is too large for a model: the limit is 1 MiB");
      }
      FilesInUse.reading(file);
      return TextFiles.requireText(file.toString(), TextFiles.decode(bytes));
    } catch (NoSuchFileException e) {
      throw new UserError("no such file: " + file, e);
    } catch (IOException e) {
      throw new UserError("cannot read " + file + ": " + TextFiles.reason(e), e);
    }
  }
}
