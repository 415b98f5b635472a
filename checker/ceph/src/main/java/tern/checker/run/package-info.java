/// `tern run`: a cluster of real processes on this machine, under load and failures or led along a
/// trace, and the replay of what it did on the kernel.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.run;

import org.jspecify.annotations.NullMarked;
