/// Tests that run TLC on the spec.
@org.jspecify.annotations.NullMarked
package tern.ceph.spec;
