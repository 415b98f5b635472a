package tern.tla.child;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;

/// Records TLC's messages in this JVM as error codes with parameters, so that no text has to be
/// parsed.
final class Messages {
  private static final Queue<Message> RECORDED = new ConcurrentLinkedQueue<>();
  private static final ThreadLocal<Integer> LAST_CODE = ThreadLocal.withInitial(() -> EC.NO_ERROR);

  // The indexes of the parameters of the message TLC_STATS.
  private static final int GENERATED = 0;
  private static final int DISTINCT = 1;
  private static final int QUEUED = 2;

  private Messages() {}

  /// A message that TLC has reported. `code` is one of the constants in TLC's class `EC`, and
  /// `parameters` are the values that TLC inserts into the message's text.
  private record Message(int code, List<Object> parameters) {}

  /// Discards the recorded messages and starts recording.
  static void listen() {
    RECORDED.clear();
    try {
      BundledRecorder.install();
    } catch (LinkageError ignored) {
      ExternalTlcRecorder.install();
    }
  }

  static void add(int code, @Nullable Object @Nullable [] parameters) {
    LAST_CODE.set(code);
    if (code == EC.TLC_UNCHANGED_VARIABLE_CHANGED) {
      return; // TLC reports this in every state, and the Console keeps it once
    }
    if (code == EC.TLC_EXCEPT_APPLIED_TO_UNKNOWN_FIELD && has(code)) {
      return; // this may also recur in every state
    }
    List<Object> present = new ArrayList<>();
    if (parameters != null) {
      for (Object each : parameters) {
        present.add(each == null ? "" : each);
      }
    }
    RECORDED.add(new Message(code, List.copyOf(present)));
  }

  /// Returns the code of the message that this thread is about to print, and forgets it.
  static int takeLastCode() {
    int code = LAST_CODE.get();
    LAST_CODE.remove();
    return code;
  }

  private static Stream<Message> with(int code) {
    return RECORDED.stream().filter(message -> message.code() == code);
  }

  static boolean has(int code) {
    return with(code).findAny().isPresent();
  }

  /// Returns the parameters of the last message with this code, or an empty list if there is no
  /// such message.
  private static List<String> last(int code) {
    return with(code)
        .reduce((earlier, later) -> later)
        .map(message -> message.parameters().stream().map(String::valueOf).toList())
        .orElse(List.of());
  }

  /// Returns a parameter of the last message with this code as a number, or 0 if there is none.
  private static long number(int code, int index) {
    List<String> parameters = last(code);
    return parameters.size() > index ? Long.parseLong(parameters.get(index)) : 0;
  }

  static long distinct() {
    return number(EC.TLC_STATS, DISTINCT);
  }

  static long generated() {
    return number(EC.TLC_STATS, GENERATED);
  }

  /// Returns the number of states that TLC has found but not explored.
  static long queued() {
    return number(EC.TLC_STATS, QUEUED);
  }

  static long initial() {
    return number(has(EC.TLC_INIT_GENERATED1) ? EC.TLC_INIT_GENERATED1 : EC.TLC_INIT_GENERATED2, 0);
  }

  static int depth() {
    return (int) number(EC.TLC_SEARCH_DEPTH, 0);
  }

  /// Returns the first parameter of the last message with this code, such as the name of a violated
  /// property. Returns an empty string if there is no such message.
  static String firstParameter(int code) {
    return last(code).stream().findFirst().orElse("");
  }

  /// Returns the states of the counterexample that TLC has reported.
  static List<TLCState> behaviour() {
    return with(EC.TLC_STATE_PRINT2)
        .flatMap(message -> message.parameters().stream())
        .flatMap(parameter ->
            parameter instanceof TLCStateInfo info ? Stream.of(info.state) : Stream.of())
        .filter(TLCState::allAssigned)
        .toList();
  }

  /// Returns the number, from 1, of the state in which TLC says that the counterexample stutters,
  /// or 0 if it says no such thing.
  static int stuttersIn() {
    return with(EC.TLC_STATE_PRINT3)
        .mapToInt(it -> (int) it.parameters().getLast() - 1)
        .findFirst()
        .orElse(0);
  }

  /// Returns the number, from 1, of the state that the counterexample loops back to, or 0 if it has
  /// no loop.
  static int backTo() {
    return (int) number(EC.TLC_BACK_TO_STATE, 0);
  }

  /// Returns the text of the last message with this code.
  static String text(int code) {
    String[] parameters = last(code).toArray(String[]::new);
    return MP.getMessage(MP.NONE, code, parameters).strip();
  }
}
