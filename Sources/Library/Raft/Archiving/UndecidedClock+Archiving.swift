extension UndecidedClock: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(steps)
  }
}

extension UndecidedClock.Step: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(through)
    encoder.encode(ticks)
  }
}

extension UndecidedClock: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&steps, blank: Step(through: 0, ticks: 0))
  }
}

extension UndecidedClock.Step: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &through)
    archive.serialize(natural: &ticks)
  }
}
