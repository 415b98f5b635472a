/// Protocol coverage: the phases and phase transitions that the models reach, and the messages that
/// arrive in each phase. A pair of phase and message is a *cell*. Each cell that no model reaches
/// needs a hand-written reason in `spec/coverage/unreached.json`, which is checked against the
/// measured coverage.
@Internal
@NullMarked
package tern.tools.coverage;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
