/// The seed of Tern's own random tests. Every module compiles this package with its tests.
package tern.testing;
