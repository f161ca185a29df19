import Raft
import Simulation

extension [Fault] {
  /// The inputs that undo the faults. One command reconnects any number of links.
  var repairs: [Input] {
    var inputs: [Input] = []
    for input in flatMap({ $0.fix }) {
      if case .reconnect(let links) = input, case .reconnect(let earlier)? = inputs.last {
        inputs[inputs.count - 1] = .reconnect(earlier + links)
      } else {
        inputs.append(input)
      }
    }
    return inputs
  }

  /// Disarming a crash takes a restart, in which the node loses its pending reads and its leadership.
  var withoutArmedCrashes: [Fault] { filter { if case .armedCrash = $0 { false } else { true } } }

  var byKind: [[Fault]] {
    var kinds: [[Fault]] = []
    for fault in self {
      if let position = kinds.firstIndex(where: { $0[0].isAlike(fault) }) { kinds[position].append(fault) } else { kinds.append([fault]) }
    }
    return kinds
  }
}

extension Fault {
  fileprivate func isAlike(_ other: Fault) -> Bool {
    switch (self, other) {
    case (.blocked(_, let kind), .blocked(_, let otherKind)): kind == otherKind
    case (.down, .down), (.stalledDisk, .stalledDisk), (.clock, .clock): true
    case (.cut, .cut), (.lossy, .lossy), (.slow, .slow), (.held, .held), (.delayed, .delayed): true
    default: self == other
    }
  }
}
