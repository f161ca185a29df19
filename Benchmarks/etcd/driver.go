package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// driver runs a cluster of etcd/raft nodes in rounds, exactly as `CoreDriver` runs ours. In each round, every node steps its whole inbox
// and handles each Ready. The messages that it sends arrive in the next round.
type driver struct {
	nodes    []*raft.RawNode
	storages []*raft.MemoryStorage
	inboxes  [][]raftpb.Message
	outboxes [][]raftpb.Message
	applied  []int
	hash     uint64
}

func newDriver(count int) *driver {
	d := &driver{inboxes: make([][]raftpb.Message, count), outboxes: make([][]raftpb.Message, count), applied: make([]int, count)}
	voters := []uint64{}
	for id := 1; id <= count; id++ {
		voters = append(voters, uint64(id))
	}
	for _, id := range voters {
		storage := raft.NewMemoryStorage()
		snapshot := raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{ConfState: raftpb.ConfState{Voters: voters}, Index: 1, Term: 1}}
		check(storage.ApplySnapshot(snapshot))
		check(storage.SetHardState(raftpb.HardState{Term: 1, Commit: 1}))
		node, err := raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, Applied: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 4096, Logger: silent{},
		})
		check(err)
		d.nodes, d.storages = append(d.nodes, node), append(d.storages, storage)
	}
	check(d.nodes[0].Campaign())
	d.round(nil)
	for !d.isQuiet() {
		d.round(nil)
	}
	return d
}

func (d *driver) isQuiet() bool {
	for _, inbox := range d.inboxes {
		if len(inbox) > 0 {
			return false
		}
	}
	return true
}

func (d *driver) round(refill func(position int)) {
	for position, node := range d.nodes {
		for _, message := range d.inboxes[position] {
			check(node.Step(message))
		}
		d.inboxes[position] = d.inboxes[position][:0]
		d.processReady(position)
		if refill != nil {
			refill(position)
		}
		d.processReady(position)
	}
	d.inboxes, d.outboxes = d.outboxes, d.inboxes
}

func (d *driver) processReady(position int) {
	node, storage := d.nodes[position], d.storages[position]
	for node.HasReady() {
		ready := node.Ready()
		if !raft.IsEmptyHardState(ready.HardState) {
			check(storage.SetHardState(ready.HardState))
		}
		if len(ready.Entries) > 0 {
			check(storage.Append(ready.Entries))
		}
		for _, entry := range ready.CommittedEntries {
			if len(entry.Data) > 0 {
				d.applied[position]++
				d.hash = d.hash*31 + uint64(entry.Data[0])
			}
		}
		for _, message := range ready.Messages {
			d.outboxes[message.To-1] = append(d.outboxes[message.To-1], message)
		}
		node.Advance(ready)
	}
}

// commit proposes the benchmark case's entries and runs until every node has applied them.
func (d *driver) commit(c cell) {
	proposer, proposed := 0, 0
	if c.at == "follower" {
		proposer = 1
	}
	for proposed < c.entries() || !d.isQuiet() || d.isBehind(c.entries()) {
		room := min(c.window-(proposed-d.applied[proposer]), c.entries()-proposed)
		d.round(func(position int) {
			if position != proposer {
				return
			}
			for batches := room / c.batch; batches > 0; batches-- {
				entries := make([]raftpb.Entry, c.batch)
				for entry := range entries {
					entries[entry].Data = c.payload
				}
				check(d.nodes[position].Step(raftpb.Message{Type: raftpb.MsgProp, From: uint64(position + 1), Entries: entries}))
				proposed += c.batch
			}
		})
		if d.isQuiet() && proposed == c.entries() && d.isBehind(c.entries()) {
			for _, node := range d.nodes {
				node.Tick()
			}
			d.round(nil)
		}
	}
}

func (d *driver) isBehind(entries int) bool {
	for _, count := range d.applied {
		if count < entries {
			return true
		}
	}
	return false
}

func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

// silent is a logger that discards its output.
type silent struct{}

func (silent) Debug(...interface{})              {}
func (silent) Debugf(string, ...interface{})     {}
func (silent) Error(...interface{})              {}
func (silent) Errorf(string, ...interface{})     {}
func (silent) Info(...interface{})               {}
func (silent) Infof(string, ...interface{})      {}
func (silent) Warning(...interface{})            {}
func (silent) Warningf(string, ...interface{})   {}
func (silent) Fatal(v ...interface{})            { panic(v) }
func (silent) Fatalf(f string, v ...interface{}) { panic(f) }
func (silent) Panic(v ...interface{})            { panic(v) }
func (silent) Panicf(f string, v ...interface{}) { panic(f) }
