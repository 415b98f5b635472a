/// Presents a TLA+ spec to the engine as a protocol, [SpecMachine]. Tern's evaluator computes its
/// steps and properties, and TLC takes whatever the evaluator cannot.
///
/// ```text
/// a search ──────── arrays of numbers ───────────▶ SpecWorker ──▶ tern.tla.eval
///                                                   ▲    │ if undefined
/// traces, pages ──▶ SpecMachine ──▶ OwnAnswers ─────┘    ▼
///                        └──── with another TLC ─────▶ TlcAnswers ──▶ TLC's process
/// ```
@Internal
@NullMarked
package tern.binding.spec;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
