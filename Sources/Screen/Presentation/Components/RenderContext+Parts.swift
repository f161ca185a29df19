import ClusterView
import ClusterViewBuilder
import Races
import RaftSession

extension RenderContext {
  /// The view model with one of the parts that are built only for the pane that draws them.
  func cluster(with part: ClusterView.Part) -> ClusterView {
    var view = cluster
    if case .resultSummary = part, let run = source.run {
      var classic = classicReplay
      classic.update(for: run)
      view.resultSummary = run.resultSummary(reusing: answeredResults, classicWaits: classic.waits)
    } else {
      source.add(part, to: &view)
    }
    return view
  }
}
