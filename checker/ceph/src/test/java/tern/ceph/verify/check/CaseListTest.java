package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest.Protocol;

class CaseListTest {
  @TempDir private Path directory;

  private String copy(String name) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.copy(SmallModel.SPEC.resolve("models/client.cfg"), file);
    return file.toString();
  }

  private static List<String> labels(String... names) {
    var wanted =
        new CaseList.Wanted(List.of(names), false, false, Protocol.SEED, List.of(), List.of());
    return CaseList.of(SmallModel.SPEC, wanted).stream().map(Case::model).toList();
  }

  private static List<String> protocols(List<String> names, boolean all) {
    return CaseList.of(
            SmallModel.SPEC, new CaseList.Wanted(names, all, false, null, List.of(), List.of()))
        .stream()
        .filter(it -> it.model().equals("cancel"))
        .map(Case::protocol)
        .toList();
  }

  @Test
  @Tag("exhaustive")
  void onlyACheckOfAllModelsIncludesReef() {
    assertEquals(List.of("seed", "sound"), protocols(List.of(), false));
    assertEquals(List.of("seed", "sound"), protocols(List.of("cancel"), true));
    assertEquals(List.of("seed", "sound", "reef"), protocols(List.of(), true));
  }

  @Test
  void aLargeModelIsComparedWithTlcOnlyOnRequest() {
    for (boolean large : List.of(false, true)) {
      var wanted =
          new CaseList.Wanted(
              List.of("client-slow"), false, large, Protocol.SEED, List.of(), List.of());
      assertEquals(!large, CaseList.of(SmallModel.SPEC, wanted).getFirst().large());
    }
  }

  @Test
  void filesOfTheSameNameAreDistinguished() throws IOException {
    var one = copy("one/own.cfg");
    var two = copy("two/own.cfg");
    assertEquals(List.of("own"), labels(one));
    assertEquals(List.of(one, two, "client"), labels(one, two, "client"));
  }
}
