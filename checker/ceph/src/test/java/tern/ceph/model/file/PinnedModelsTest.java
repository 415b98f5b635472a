package tern.ceph.model.file;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest.Entry;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Manifest.Size;

final class PinnedModelsTest {
  private static final long SMALL = 30_000;

  private static final Manifest MANIFEST =
      Manifest.read(SmallModel.SPEC.resolve("models/manifest.json"));

  @Test
  void everyModelIsPinnedUnderBothProtocolsWithThePurposeInItsFile() {
    var files = ModelFile.all(SmallModel.SPEC.resolve("models"));
    assertEquals(
        files.stream().collect(toMap(ModelFile::name, file -> file.purpose().replace('\n', ' '))),
        MANIFEST.models().stream().collect(toMap(Entry::name, Entry::purpose)));
    for (var model : MANIFEST.models()) {
      var pinned = model.size() == Size.DEFAULT ? List.of(Protocol.values()) : Protocol.USUAL;
      assertTrue(model.protocols().keySet().containsAll(pinned), model.name());
    }
  }

  @Test
  void everyThemeHasASmallModelAndALargeOne() {
    var themes = new TreeSet<String>();
    MANIFEST.models().forEach(model -> themes.add(model.theme()));
    for (var size : List.of(Size.DEFAULT, Size.ALL)) {
      var models = MANIFEST.models().stream().filter(model -> model.size() == size);
      assertEquals(themes, new TreeSet<>(models.map(Entry::theme).toList()));
    }
  }

  @Test
  void theDefaultModelsAreSmall() {
    MANIFEST.models().stream()
        .filter(model -> model.size() == Size.DEFAULT)
        .flatMap(model -> model.protocols().values().stream())
        .forEach(expected -> assertTrue(expected.distinct() <= SMALL));
  }
}
