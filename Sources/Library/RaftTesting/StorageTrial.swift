import Raft

/// A randomized sequence of writes and crashes, determined by one seed.
struct StorageTrial<Subject: StorageUnderTest> {
  private let seed: UInt64
  private var random: TrialRandom
  private var storage: Subject.Store
  /// The expected storage contents: one element for the last sync, then one for each write since. The last element is the current state.
  private var models = [MemoryStorage()]
  /// All earlier states, used to distinguish lost writes from torn ones.
  private var history: [MemoryStorage] = []
  private var writeCount = 0
  private var term: Term = 1

  init(seed: UInt64, storage: Subject.Store) {
    self.seed = seed
    random = TrialRandom(seed: seed)
    self.storage = storage
  }

  mutating func run(writes: Int) throws -> ConformanceFailure? {
    for _ in 0..<writes {
      if let flaw = try write() { return flaw }
      let flaw =
        switch draw(below: 18) {
        case 0, 1, 2: try crash()
        case 3: try crashWriting()
        case 4: try failWriting()
        default: nil as ConformanceFailure?
        }
      if let flaw { return flaw }
    }
    return nil
  }

  private var model: MemoryStorage { models[models.count - 1] }

  private mutating func draw(below bound: Int) -> Int { random.draw(below: bound) }

  private mutating func write() throws -> ConformanceFailure? {
    let (write, mustSync) = nextWrite()
    var next = model
    try next.write(write)
    try storage.write(write, mustSync: mustSync)
    writeCount += 1
    history.append(model)
    models = mustSync ? [next] : models + [next]
    return difference(from: next).map { flaw($0.kind, $0.detail) }
  }

  /// Generates a realistic write: entries that extend or overwrite the log's tail, a vote, a commit index alone, changes to self-approved
  /// entries, or a snapshot.
  private mutating func nextWrite() -> (StorageWrite, mustSync: Bool) {
    let last = model.lastIndex()
    var state = model.hardState
    if draw(below: 5) == 0 {
      state.commit = min(state.commit + 1, last)
      return (StorageWrite(hardState: state), false)
    }
    if draw(below: 4) == 0 { term += 1 }
    state.term = term
    state.vote = NodeID(draw(below: 4))
    var write = StorageWrite(hardState: state)
    if draw(below: 12) == 0 {
      let index = last + LogIndex(1 + draw(below: 3))
      write.snapshot = Snapshot(data: [UInt8(draw(below: 256))], confState: ConfState(voters: [1, 2, 3]), index: index, term: term)
      write.hardState?.commit = index
      write.slotWrites = model.slots.filter { $0.index <= index }.map { .remove($0.index) }
      return (write, true)
    }
    let first = max(last + 1 - min(LogIndex(draw(below: 3)), last), state.commit + 1, model.firstIndex())
    for place in 0..<draw(below: 4) { write.entries.append(entry(at: first + LogIndex(place))) }
    let end = write.entries.last?.index ?? last
    write.slotWrites = model.slots.filter { $0.index <= end }.map { .remove($0.index) }
    let slot = end + LogIndex(1 + draw(below: 5))
    if draw(below: 3) == 0, !model.slots.contains(where: { $0.index == slot }) { write.slotWrites.append(.insert(entry(at: slot))) }
    return (write, true)
  }

  private mutating func entry(at index: LogIndex) -> Entry {
    let content = ContentID(node: 1, incarnation: 1, sequence: random.count)
    return Entry(
      term: term, index: index, insertedBy: .leader, content: content, data: (0..<draw(below: 40)).map { UInt8(truncatingIfNeeded: $0) })
  }

  private mutating func crash() throws -> ConformanceFailure? {
    let kind: StorageCrash = draw(below: 2) == 0 ? .process : .power
    storage = try Subject.reopen(storage, crash: kind)
    // A process crash neither loses nor syncs anything. A power failure may lose the writes since the last sync.
    let possible = kind == .process ? [model] : models.reversed()
    for state in possible where difference(from: state) == nil {
      if kind == .power { models = [state] }
      return nil
    }
    let found = difference(from: possible[0])?.detail ?? ""
    // If the storage matches an earlier state, a write was lost. If it matches none, a write was only partly applied (torn).
    let isOld = history.contains { difference(from: $0) == nil }
    return flaw(isOld ? .lostWrite : .tornWrite, "\(kind.words): \(found)")
  }

  /// Checks that a write interrupted by a process crash is applied either completely or not at all.
  private mutating func crashWriting() throws -> ConformanceFailure? {
    let write = nextWrite().0
    guard let found = try Subject.reopen(storage, killedWriting: write, permille: draw(below: 1000)) else { return nil }
    storage = found
    if difference(from: model) == nil { return nil }
    history.append(model)
    var next = model
    try next.write(write)
    models.append(next)
    return difference(from: next).map { flaw(.tornWrite, "after the process was killed in the middle of a write: \($0.detail)") }
  }

  /// Checks that a failed write throws and changes nothing.
  private mutating func failWriting() throws -> ConformanceFailure? {
    guard Subject.breakDisk(of: &storage, true) else { return nil }
    let (write, mustSync) = nextWrite()
    do { try storage.write(write, mustSync: mustSync) } catch {
      _ = Subject.breakDisk(of: &storage, false)
      return difference(from: model).map { flaw(.tornWrite, "after a failed write: \($0.detail)") }
    }
    return flaw(.hiddenFailure, "the disk was full, but the write did not throw")
  }

  private func flaw(_ kind: ConformanceFailure.Kind, _ detail: String) -> ConformanceFailure {
    ConformanceFailure(kind: kind, seed: seed, writeCount: writeCount, detail: detail)
  }
}

extension StorageTrial {
  private typealias Difference = (kind: ConformanceFailure.Kind, detail: String)

  /// Reads the storage and returns the first difference from `model`, which holds the expected contents.
  private func difference(from model: MemoryStorage) -> Difference? {
    do {
      let state = try storage.initialState()
      if state.hardState != model.hardState { return (.wrongRead, "the hard state is \(state.hardState), not \(model.hardState)") }
      if state.slots != model.slots {
        return (.wrongRead, "the slots are at indexes \(state.slots.map(\.index)), not at \(model.slots.map(\.index))")
      }
      if state.confState != model.initialState().confState {
        return (.wrongRead, "the membership differs from that of the latest snapshot")
      }
      let latest = try storage.snapshot()
      if latest != model.snapshot() {
        return (.wrongRead, "the latest snapshot is at index \(latest.index), not \(model.snapshot().index)")
      }
    } catch {
      return (.wrongError, "the state cannot be read: \(error)")
    }
    let (first, last) = (model.firstIndex(), model.lastIndex())
    if storage.firstIndex() != first || storage.lastIndex() != last {
      return (.wrongRead, "the log spans indexes \(storage.firstIndex()) to \(storage.lastIndex()), not \(first) to \(last)")
    }
    return termDifference(from: model) ?? entryDifference(from: model)
  }

  private func termDifference(from model: MemoryStorage) -> Difference? {
    for index in max(model.firstIndex(), 2) - 2...model.lastIndex() + 1 {
      let expected = Result { try model.term(at: index) }
      let found = Result { try storage.term(at: index) }
      switch (found, expected) {
      case (.success(let term), .success(let other)) where term == other: continue
      case (.failure(let error as StorageError), .failure(let other as StorageError)) where error == other: continue
      case (.success, .success): return (.wrongRead, "the term at index \(index) is \(found), not \(expected)")
      default: return (.wrongError, "reading the term at index \(index) gives \(found), not \(expected)")
      }
    }
    return nil
  }

  private func entryDifference(from model: MemoryStorage) -> Difference? {
    let (first, last) = (model.firstIndex(), model.lastIndex())
    if first > 1, (try? storage.entries(from: first - 1, to: first, sizeInBytesMax: .max)) != nil {
      return (.wrongError, "the entry at index \(first - 1) was compacted, but can still be read")
    }
    guard first <= last else { return nil }
    for limit: UInt64 in [0, 30, .max] {
      let expected = try? model.entries(from: first, to: last + 1, sizeInBytesMax: limit)
      let found = try? storage.entries(from: first, to: last + 1, sizeInBytesMax: limit)
      if found != expected {
        return (
          .wrongRead,
          "reading up to \(limit) bytes returns \(found.map { "\($0.map(\.index))" } ?? "nothing"), not \((expected ?? []).map(\.index))"
        )
      }
    }
    return nil
  }
}
