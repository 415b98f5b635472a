/// Reads a user's values by reflection, to hash and compare them. [Container] is the table of the
/// collections that Tern can read.
///
/// Five classes walk through a value, and each answers another question:
///
/// | question | class |
/// |---|---|
/// | Has the search seen this value? | `ValueCodes`, in `moves`. It reads records and trusted containers in one pass, and calls the others for the rest. |
/// | Which hash do all equal values share? | `StructuralHash` |
/// | In what can two equal values still differ? | `Details` |
/// | Can the value be modified at all? | `Immutability` |
/// | Has it been modified since it was last read? | `MutationFingerprint`, in `system` |
@NullMarked
package tern.engine.reflect;

import org.jspecify.annotations.NullMarked;
