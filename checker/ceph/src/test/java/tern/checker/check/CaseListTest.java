package tern.checker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.model.Manifest.Protocol;
import tern.words.codec.SmallModel;

class CaseListTest {
  @TempDir private Path directory;

  private String copy(String name) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.copy(SmallModel.SPEC.resolve("models/client.cfg"), file);
    return file.toString();
  }

  private static List<String> labels(String... names) {
    var wanted = new CaseList.Wanted(List.of(names), false, Protocol.SEED, List.of(), List.of());
    return CaseList.of(SmallModel.SPEC, wanted).stream().map(Case::model).toList();
  }

  @Test
  void filesOfTheSameNameAreDistinguished() throws IOException {
    var one = copy("one/own.cfg");
    var two = copy("two/own.cfg");
    assertEquals(List.of("own"), labels(one));
    assertEquals(List.of(one, two, "client"), labels(one, two, "client"));
  }
}
