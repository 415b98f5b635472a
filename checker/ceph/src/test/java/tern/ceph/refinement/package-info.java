/// Tests that the kernel refines `spec/ManyMigrations.tla`, for each dirfrag. [Mapping] takes a
/// state of the kernel to an [AbstractState], and [Refinement] searches for the [AbstractSteps]
/// that correspond to a step of the kernel.
@org.jspecify.annotations.NullMarked
package tern.ceph.refinement;
