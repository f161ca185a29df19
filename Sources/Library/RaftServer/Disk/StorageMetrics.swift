#if RealNodes
  import Metrics
  import Raft

  /// Reports a node's syncs, repairs and ``SetAsideCopy``s to swift-metrics.
  struct StorageMetrics {
    enum File: String { case log, snapshot }

    let syncTimer: Metrics.Timer
    private let logRepairs: Counter
    private let snapshotRepairs: Counter
    private let copies: Meter
    private let keptCopies: Meter
    private let copiedBytes: Meter

    init(node: NodeID) {
      let dimensions: [(String, String)] = [("node", "\(node)")]
      func repairs(of file: File) -> Counter { Counter(label: "raft_repairs_total", dimensions: dimensions + [("file", file.rawValue)]) }
      syncTimer = Metrics.Timer(label: "raft_sync_duration_seconds", dimensions: dimensions)
      logRepairs = repairs(of: .log)
      snapshotRepairs = repairs(of: .snapshot)
      copies = Meter(label: "raft_set_aside_copies", dimensions: dimensions)
      keptCopies = Meter(label: "raft_set_aside_kept_copies", dimensions: dimensions)
      copiedBytes = Meter(label: "raft_set_aside_bytes", dimensions: dimensions)
    }

    func countRepair(of file: File) { (file == .log ? logRepairs : snapshotRepairs).increment() }

    func measure(_ ledger: SetAsideLedger) {
      copies.set(ledger.copies.count)
      keptCopies.set(ledger.copies.values.count(where: \.isKept))
      copiedBytes.set(ledger.byteCount)
    }
  }
#endif
