package tern.tla.tlc;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.checker.value.Value;
import tern.tla.wire.Fault;
import tern.tla.wire.ReplyKind;

/// Sends numbered requests to a child JVM and matches its replies, which arrive in any order.
final class Connection {
  private final ChildProcess child;
  private final SpecRemarks remarks;
  private final Map<Long, Question> open = new ConcurrentHashMap<>();
  private final AtomicLong lastNumber = new AtomicLong();
  private volatile @Nullable TlcException end;

  /// Rewords each fault that the child reports.
  volatile UnaryOperator<Fault> wording = UnaryOperator.identity();

  /// A request that has not been answered yet.
  ///
  /// @param states the states in the request; an error reply refers to one by its index
  private record Question(CompletableFuture<ByteReader> answer, List<Value> states) {}

  /// Begins to receive the child's replies, and adds the remarks that it sends to `remarks`.
  Connection(ChildProcess child, SpecRemarks remarks) {
    this.child = child;
    this.remarks = remarks;
    Thread.ofPlatform().daemon().name("tlc-answers").start(this::receive);
  }

  CompletableFuture<ByteReader> ask(int kind, List<Value> states, ByteWriter body) {
    long number = lastNumber.incrementAndGet();
    ByteWriter head = new ByteWriter();
    head.writeByte(kind);
    head.writeCount(number);
    Question question = new Question(new CompletableFuture<>(), states);
    open.put(number, question);
    try {
      child.frames().send(head, body);
    } catch (IOException ignored) {
      // The child has exited. The receiving thread then fails all open requests with the reason.
    }
    TlcException ended = end;
    if (ended != null) {
      question.answer().completeExceptionally(ended);
    }
    return question.answer();
  }

  private void receive() {
    try {
      for (ByteReader next = child.frames().receive();
          next != null;
          next = child.frames().receive()) {
        int kind = next.readByte();
        if (kind == ReplyKind.REMARKS) {
          remarks.read(next);
          continue;
        }
        Question question = open.remove(next.readLongCount());
        if (question == null) {
          continue;
        }
        if (kind == ReplyKind.ANSWER) {
          question.answer().complete(next);
        } else {
          Fault fault = Fault.read(next);
          int index = (int) next.readNumber();
          Value state = index == ReplyKind.NO_STATE ? null : question.states().get(index);
          question.answer().completeExceptionally(new TlcException(wording.apply(fault), state));
        }
      }
    } catch (IOException ignored) {
      // The child was killed in the middle of a frame.
    }
    TlcException ended = new TlcException(child.exitFault(), /* state= */ null);
    end = ended;
    open.values().forEach(question -> question.answer().completeExceptionally(ended));
  }
}
