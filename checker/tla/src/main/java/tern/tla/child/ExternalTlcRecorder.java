package tern.tla.child;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import tlc2.output.MP;

/// Forwards TLC's messages to [Messages] when TLC is not the bundled version. The other versions
/// report messages through an interface that the bundled version lacks, so a dynamic proxy
/// implements it.
final class ExternalTlcRecorder implements InvocationHandler {
  private ExternalTlcRecorder() {}

  static void install() {
    try {
      Class<?> type = Class.forName("tlc2.output.IMessagePrinterRecorder");
      Object recorder =
          Proxy.newProxyInstance(
              type.getClassLoader(), new Class<?>[] {type}, new ExternalTlcRecorder());
      var _ = MP.class.getMethod("setRecorder", type).invoke(null, recorder);
    } catch (ReflectiveOperationException failure) {
      throw new LinkageError("a message recorder (" + failure + ")", failure);
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    if (!method.getName().equals("record") || arguments == null) {
      return method.invoke(this, arguments);
    }
    Messages.add((Integer) arguments[0], (Object[]) arguments[1]);
    return null;
  }
}
