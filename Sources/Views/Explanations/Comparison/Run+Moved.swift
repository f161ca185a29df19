import Runs

extension Run {
  package func moved(to event: Int) -> Run {
    var copy = self
    copy.seek(to: event)
    return copy
  }
}
