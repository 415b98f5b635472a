package tlc2.output;

/// Stands in for the interface through which a current TLC reports its messages.
public interface IMessagePrinterRecorder {
  void record(int code, Object... about);

  /// Passes on the messages of the bundled TLC.
  final class Adapter extends MPRecorder {
    private final IMessagePrinterRecorder target;

    private Adapter(IMessagePrinterRecorder target) {
      this.target = target;
    }

    public static void install(IMessagePrinterRecorder target) {
      MP.setRecorder(new Adapter(target));
    }

    @Override
    public void record(int code, Object... about) {
      target.record(code, about);
    }
  }
}
