package tern.tla.child;

import tlc2.tool.IWorker;
import tlc2.util.IdThread;

/// A thread that evaluates a spec in parallel with other threads. TLC treats it as one of its own
/// workers, so the thread gets a private copy of TLC's mutable evaluation state.
final class EvaluationThread extends IdThread implements IWorker {
  private final Runnable work;

  EvaluationThread(int id, Runnable work) {
    super(id);
    this.work = work;
    setDaemon(true);
    setName("evaluation-" + id);
  }

  @Override
  public void run() {
    work.run();
  }
}
