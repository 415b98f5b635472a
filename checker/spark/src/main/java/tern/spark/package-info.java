/// Runs `tern explore` and `tern fuzz` on Apache Spark.
///
/// Tern always uses Spark's Java serializer, and changes these defaults:
///
/// | setting | default |
/// |---|---|
/// | `spark.authenticate`, `spark.authenticate.secret` | on, with a random secret, if Tern starts the master |
/// | `spark.executor.extraJavaOptions` | the launcher's options (see [Master]); add them to any of your own |
/// | `spark.locality.wait.process` | `1h` unless you set `spark.locality.wait`, since a task that moves must read its visited set again; Tern does not wait for a lost executor |
/// | `spark.scheduler.maxRegisteredResourcesWaitingTime` | `30s` on a standalone cluster, otherwise `5min`; Tern gives up if no executor has run a task by then |
/// | `spark.ui.enabled` | `false` |
///
/// The jar has the models but not the browser page, so `--output` writes no HTML. Only the driver
/// reads a `.cfg` file. It sends the entries of `--class-path` to the executors, but does not
/// follow a jar's `Class-Path`. A state machine's sets and maps must have no order of insertion and
/// no comparator. With `--debug`, `local-cluster` keeps the executors' logs in
/// `checker/spark/target/home/work`.
///
/// In a search, the report's table of memory sums the partitions, while the heap is the driver's.
/// In a campaign, `--time` does not count the start of Spark, and `--until first` stops at the end
/// of a round. The share of states and steps reached is not counted, and is null in the JSON.
///
/// `spark.default.parallelism` sets the number of partitions, which cannot change once the work
/// directory exists. A partition holds at most 805 million states, and must fit into its executor's
/// heap. Every process also holds each distinct node value and channel content, so a protocol gains
/// room only if it has far fewer of these than states.
///
/// Each task of a campaign has its own random seed and a sample of the corpus, and Spark repeats
/// those of a lost executor. `--random-seed` repeats a run that has the same `--events`,
/// `--threads` and corpus.
@Internal
@NullMarked
package tern.spark;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
