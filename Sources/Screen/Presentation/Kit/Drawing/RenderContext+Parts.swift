import ClusterView
import ClusterViewBuilder
import Races
import Runs

extension RenderContext {
  /// The view model with one of the parts that are built only for the pane that draws them.
  func cluster(with part: ClusterView.Part) -> ClusterView {
    var view = cluster
    if case .resultSummary = part, let run = source.run {
      view.resultSummary = run.resultSummary(reusing: answeredResults)
      let comparison = backgroundRace.comparison(for: run)
      view.resultSummary?.verdict = comparison?.sentence
      view.resultSummary?.comparison = comparison?.table ?? []
    } else {
      source.add(part, to: &view)
    }
    return view
  }
}
