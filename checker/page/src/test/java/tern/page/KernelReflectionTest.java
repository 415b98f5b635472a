package tern.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.JavaType;
import tern.ceph.codec.KernelReflection;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Shape;

/// Checks that the generated substitute for `KernelReflection` describes every type as reflection
/// does.
final class KernelReflectionTest {
  private final Set<Class<?>> seen = new HashSet<>();

  private static List<List<Object>> shape(KernelReflection.Parts parts) {
    return parts.components().stream().map(it -> List.<Object>of(it.name(), it.type())).toList();
  }

  private void compare(JavaType type) {
    type.arguments().forEach(this::compare);
    var raw = type.raw();
    if (!seen.add(raw)) {
      return;
    }
    assertEquals(
        KernelReflection.isRecord(raw),
        tern.page.substitutes.KernelReflection.isRecord(raw),
        raw.getName());
    if (KernelReflection.isRecord(raw)) {
      assertEquals(
          shape(KernelReflection.parts(raw)),
          shape(tern.page.substitutes.KernelReflection.parts(raw)));
      KernelReflection.parts(raw).components().forEach(it -> compare(it.type()));
    } else {
      assertEquals(
          KernelReflection.alternatives(raw),
          tern.page.substitutes.KernelReflection.alternatives(raw));
      KernelReflection.alternatives(raw).forEach(it -> compare(JavaType.of(it)));
    }
  }

  @Test
  void theTypesOfStatesEventsAndTopologiesMatchReflection() {
    List.of(Cluster.class, Event.class, Shape.class).forEach(it -> compare(JavaType.of(it)));
    assertTrue(seen.contains(Message.MExportDir.class));
  }
}
