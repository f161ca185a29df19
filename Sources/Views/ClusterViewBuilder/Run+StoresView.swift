import ClusterView
import Raft
import Runs
import Simulation

extension Run {
  /// The nodes' stores at the cursor.
  package var storesView: StoresView {
    var view = StoresView()
    view.stores = cluster.nodes.map { node in
      var store = StoresView.Store(isRunning: node.isAlive, appliedIndex: node.application.appliedIndex)
      store.pairs = node.application.pairs.map { StoresView.Pair(key: $0.key, value: $0.value) }
      store.waitingReads = node.reads.map { StoresView.Read(number: $0.number, key: $0.key, state: .waiting) }
      store.answeredReads = cluster.readAnswers.filter { $0.request.node == node.id }.map { $0.view }
      return store
    }
    view.latestAnswer = cluster.readAnswers.last?.view
    return view
  }
}

extension ReadAnswer {
  fileprivate var view: StoresView.Read { StoresView.Read(number: request.number, key: request.key, state: .answered(value, event: event)) }
}
