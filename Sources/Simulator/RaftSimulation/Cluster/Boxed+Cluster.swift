import Raft

// An unoptimized module copies the whole cluster to read one of its fields. The scripts optimize this module.
extension Boxed<Cluster> {
  package var eventCount: Int { wrappedValue.eventCount }
  package var settings: ClusterSettings { wrappedValue.settings }
}
