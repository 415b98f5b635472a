/// The seed and the shards of Tern's own tests. Every module compiles this package with its tests.
package tern.testing;
