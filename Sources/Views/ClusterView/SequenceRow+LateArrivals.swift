extension SequenceRow {
  /// Gives the messages that waited for a restart or a healed link a second row, below that event. A row is drawn at the time of sending,
  /// so otherwise their arrival would be drawn while their receiver was still down or cut off.
  package static func separatingLateArrivals(in rows: [SequenceRow]) -> [SequenceRow] {
    guard rows.contains(where: { $0.note?.endsFault == true }) else { return rows }
    var result: [SequenceRow] = []
    for row in rows {
      guard let note = row.note, note.endsFault else {
        result.append(row)
        continue
      }
      var late: [SequenceRow] = []
      for position in result.indices {
        guard let group = result[position].group, let freed = group.filter(note.frees) else { continue }
        result[position] = .messages(group.updating { if note.frees($0) { $0.status = .waited } })
        late.append(.messages(freed.updating { $0.isResumed = true }))
      }
      result += [row] + late
    }
    return result
  }
}

extension SequenceNote {
  fileprivate var endsFault: Bool { kind == .restart || kind == .heal }

  /// Whether this event lets an earlier message go on.
  fileprivate func frees(_ message: MessageView) -> Bool {
    guard message.status != .blocked else { return false }
    guard message.status.isPending || (message.status == .received && message.endedIn ?? 0 > event) else { return false }
    return kind == .restart ? message.to == node : links.contains(NodeLink(from: message.from, to: message.to))
  }
}
