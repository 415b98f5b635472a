package tern.tla.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Imitates the separator of Windows' paths by a system property.
@Isolated
final class WindowsPathTest {
  @AfterEach
  void restore() {
    System.setProperty("file.separator", File.separator);
  }

  @Test
  void aHeaderStoresItsPathWithSlashes() {
    var head = TraceHeader.ofModel("..\\mine\\Mine.cfg", new TreeMap<>());
    System.setProperty("file.separator", "\\");
    assertEquals("../mine/Mine.cfg", HeadJson.write(head).required("model").stringValue());
  }
}
