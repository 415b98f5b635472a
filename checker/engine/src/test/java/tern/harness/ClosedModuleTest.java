package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;

/// Checks a state machine whose states belong to a module that opens no package.
@Tag("exhaustive")
final class ClosedModuleTest {
  private record Selling(Object initial, Object sold) implements StateMachine<Object, String> {
    @Override
    public List<Step<Object, String>> steps(Object state) {
      return List.of(new Step<>("Sell", sold));
    }

    @Override
    public List<Property<Object>> properties() {
      return List.of(Property.always("InStock", initial::equals));
    }
  }

  private static Class<?> compileStock(Path directory) throws IOException, ClassNotFoundException {
    var module =
        Files.writeString(directory.resolve("module-info.java"), "module shop { exports shop; }");
    var stock =
        Files.writeString(
            directory.resolve("Stock.java"),
            "package shop; public class Stock { record Level(int n) {} public static Object of(int n) { return new Level(n); } }");
    var classes = directory.resolve("classes");
    var javac = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(
        0,
        javac.run(
            System.out, System.err, "-d", classes.toString(), module.toString(), stock.toString()));
    var boot = ModuleLayer.boot();
    var configuration =
        boot.configuration().resolve(ModuleFinder.of(classes), ModuleFinder.of(), Set.of("shop"));
    var layer = boot.defineModulesWithOneLoader(configuration, ClassLoader.getSystemClassLoader());
    return layer.findLoader("shop").loadClass("shop.Stock");
  }

  @Test
  void theErrorSaysWhichPackageToOpen(@TempDir Path directory) throws Exception {
    var of = compileStock(directory).getMethod("of", int.class);
    var machine = new Selling(of.invoke(null, 1), of.invoke(null, 0));
    for (Runnable run :
        List.<Runnable>of(
            () -> Check.of(machine).requireHolds(), () -> Fuzz.of(machine).requireHolds())) {
      var message = String.valueOf(assertThrows(RuntimeException.class, run::run).getMessage());
      assertTrue(message.contains("add \"opens shop;\""), message);
    }
  }
}
