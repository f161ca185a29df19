// This file traces a Raft lab in the style of MIT's 6.5840 for fastraft open. Put it beside
// raft.go, and make three changes there:
//
//  1. In the Raft struct, change two types:
//
//     mu    TracedMutex
//     peers []*TracedEnd
//
//     Remove the import of "sync" if nothing else uses it.
//
//  2. In Make, replace "rf.peers = peers" with:
//
//     defer rf.trace(peers, me, &applyCh)()
//
//     If Make uses a struct literal, remove peers and mu from it, and put this line after it.
//
//  3. Describe your state in a method named traceState. See TraceState.
//
// Then run "RAFT_TRACE=1 go test -v -run NAME > run.log 2>&1". If the lab has main/raft1d.go, the
// nodes are a separate program, so rebuild it first: "go build -o ../main/raft1d ../main/raft1d.go".
// Without RAFT_TRACE, nothing is traced. It follows one Raft group at a time.

package raft

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// TraceState is what your traceState method returns. The method runs with the lock held:
//
//	func (rf *Raft) traceState() TraceState {
//		return TraceState{
//			IsFollower: rf.role == Follower, IsCandidate: rf.role == Candidate, IsLeader: rf.role == Leader,
//			Term: rf.currentTerm, Vote: rf.votedFor, Commit: rf.commitIndex,
//			Log: rf.log, HasPlaceholder: true,
//		}
//	}
type TraceState struct {
	IsFollower, IsCandidate, IsLeader bool
	// Role is the role's name, such as "leader". It counts only if none of the flags is set.
	Role         string
	Term, Commit int
	// Vote is a peer's number, as an integer or a string, a pointer to that, or an element of peers.
	// A nil pointer, "" and a number that no peer has, such as -1, mean no vote.
	Vote interface{}
	// Log is a slice of the entries after the snapshot.
	Log interface{}
	// HasPlaceholder says that the first element of Log, if there is one, is not a real entry.
	HasPlaceholder              bool
	SnapshotIndex, SnapshotTerm int
}

type traceFields map[string]interface{}

var (
	traceIsOn  = os.Getenv("RAFT_TRACE") != ""
	traceStart = time.Now()
	traceCount int64

	// traceLock orders the output, and guards the cluster and each node's isDown.
	traceLock    sync.Mutex
	traceCluster string
	traceNodes   = map[int]*traceNode{}

	// traceTester is a node process's connection to the tester. It stays open until the process dies.
	traceTester net.Conn
)

const (
	// traceAddressVariable passes the tester's address to the processes that it starts.
	traceAddressVariable = "RAFT_TRACE_TESTER"
	traceIDsPerProcess   = 100000000
)

// Since 2026, the lab runs each node in its own process. Such a node cannot tell whether it has run
// before, or print its own crash. The tester links this file too, so it prints those events.
func init() {
	if !traceIsOn {
		return
	}
	if address := os.Getenv(traceAddressVariable); address != "" {
		var err error
		traceTester, err = net.Dial("tcp", address)
		traceMust(err)
		return
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		// A lab that runs in one process needs no listener.
		return
	}
	traceMust(os.Setenv(traceAddressVariable, listener.Addr().String()))
	go func() {
		for {
			connection, err := listener.Accept()
			traceMust(err)
			go traceProcess(connection)
		}
	}()
}

// traceProcess runs in the tester. It prints the start and the crash of one node's process.
func traceProcess(connection net.Conn) {
	defer connection.Close()
	node := &traceNode{}
	var cluster string
	if _, err := fmt.Fscanln(connection, &node.me, &cluster); err != nil {
		return
	}
	node.join(cluster)
	firstID := atomic.AddInt64(&traceCount, traceIDsPerProcess)
	fmt.Fprintln(connection, firstID, traceStart.UnixNano())
	// The node sends nothing more, so this returns when it dies.
	connection.Read(make([]byte, 1))
	traceLock.Lock()
	defer traceLock.Unlock()
	node.crash()
}

// traceRegister announces a node's process, and takes its message IDs and its clock from the tester.
func traceRegister(me, peerCount int) {
	// The arguments end with a name for the test's network, and then one name for each peer.
	cluster := "unnamed"
	if position := len(os.Args) - peerCount - 1; position > 0 {
		cluster = os.Args[position]
	}
	fmt.Fprintln(traceTester, me, cluster)
	var start int64
	_, err := fmt.Fscanln(traceTester, &traceCount, &start)
	traceMust(err)
	traceStart = time.Unix(0, start)
}

// traceNode is one incarnation of a node.
type traceNode struct {
	raft    *Raft
	me      int
	isReady int32
	isDown  bool
	// dead points to the flag that Kill sets in the lab's skeleton.
	dead *int32

	// The node's mutex guards what was last printed.
	hasPrinted bool
	state      TraceState
	terms      []int64
}

// trace connects a new node to the trace. Make must call the result when it returns.
func (rf *Raft) trace(peers interface{}, me int, applyCh interface{}) func() {
	node := &traceNode{raft: rf, me: me, dead: new(int32)}
	// Without this flag, a crash is printed only when the node restarts.
	if dead := reflect.ValueOf(rf).Elem().FieldByName("dead"); dead.Kind() == reflect.Int32 {
		node.dead = (*int32)(unsafe.Pointer(dead.UnsafeAddr()))
	}
	ends := reflect.ValueOf(peers)
	rf.peers = make([]*TracedEnd, ends.Len())
	for to := range rf.peers {
		rf.peers[to] = &TracedEnd{end: ends.Index(to).Interface().(traceCaller), node: node, to: to}
	}
	if !traceIsOn {
		return func() {}
	}
	rf.mu.node = node
	if traceTester != nil {
		traceRegister(me, ends.Len())
	} else {
		node.join(traceNetworkName(ends))
	}
	node.watchApplies(reflect.ValueOf(applyCh).Elem())
	go node.watchLock()
	return func() {
		atomic.StoreInt32(&node.isReady, 1)
		// Make may still hold the lock. Taking it prints the state that Make has loaded.
		go func() {
			rf.mu.Lock()
			defer rf.mu.Unlock()
		}()
	}
}

// traceNetworkName identifies a cluster within one process. Each test has a network of its own.
func traceNetworkName(ends reflect.Value) string {
	if ends.Len() > 0 {
		if channel := traceField(ends.Index(0), "ch"); channel.Kind() == reflect.Chan {
			return fmt.Sprint(channel.Pointer())
		}
	}
	return ""
}

// join prints the start of a cluster or the restart of a node.
func (n *traceNode) join(cluster string) {
	traceLock.Lock()
	defer traceLock.Unlock()
	if cluster != traceCluster {
		for _, old := range traceNodes {
			old.isDown = true
		}
		traceCluster, traceNodes = cluster, map[int]*traceNode{}
		n.write(traceFields{"event": "reset"})
	}
	if old := traceNodes[n.me]; old != nil {
		old.crash()
		n.write(traceFields{"event": "restart"})
	}
	traceNodes[n.me] = n
}

func (n *traceNode) crash() {
	if !n.isDown {
		n.isDown = true
		n.write(traceFields{"event": "crash"})
	}
}

// print prints the events together. It returns false instead if the node has been killed.
func (n *traceNode) print(events ...traceFields) bool {
	traceLock.Lock()
	defer traceLock.Unlock()
	if atomic.LoadInt32(n.dead) != 0 {
		n.crash()
	}
	if !n.isDown && len(events) > 0 {
		n.write(events...)
	}
	return !n.isDown
}

func (n *traceNode) write(events ...traceFields) {
	var text []byte
	for _, event := range events {
		event["node"] = n.me
		event["time"] = float64(time.Since(traceStart)/time.Microsecond) / 1000
		line, err := json.Marshal(event)
		if err != nil {
			panic(err)
		}
		text = append(append(append(text, "@raft "...), line...), '\n')
	}
	os.Stdout.Write(text)
}

// TracedMutex replaces sync.Mutex or sync.RWMutex. It prints what has changed when it is unlocked.
type TracedMutex struct {
	inner sync.RWMutex
	node  *traceNode
	// turn is odd while the mutex is locked, and grows with every Lock and Unlock.
	turn int64
	// slowTurn is the last turn that awaitChanges gave up on.
	slowTurn int64
	// holder is the address of the code that last called Lock.
	holder uintptr
}

func (m *TracedMutex) Lock() {
	m.inner.Lock()
	m.didLock()
}

// TryLock needs Go 1.18. The assertion lets older versions compile this file.
func (m *TracedMutex) TryLock() bool {
	isLocked := interface{}(&m.inner).(interface{ TryLock() bool }).TryLock()
	if isLocked {
		m.didLock()
	}
	return isLocked
}

func (m *TracedMutex) didLock() {
	if m.node == nil {
		return
	}
	var caller [1]uintptr
	runtime.Callers(3, caller[:])
	atomic.StoreUintptr(&m.holder, caller[0])
	atomic.AddInt64(&m.turn, 1)
	if !m.node.hasPrinted {
		m.node.printChanges()
	}
}

func (m *TracedMutex) Unlock() {
	if m.node != nil {
		m.node.printChanges()
		// Make may have locked the mutex before it called trace.
		atomic.AddInt64(&m.turn, atomic.LoadInt64(&m.turn)%2)
	}
	m.inner.Unlock()
}

func (m *TracedMutex) RLock()   { m.inner.RLock() }
func (m *TracedMutex) RUnlock() { m.inner.RUnlock() }

// awaitChanges lets the current holder print its changes before an event that may depend on them.
// The wait is limited, because the holder may be waiting for the caller.
func (m *TracedMutex) awaitChanges() {
	turn, start := atomic.LoadInt64(&m.turn), time.Now()
	for turn%2 == 1 && atomic.LoadInt64(&m.turn) == turn && atomic.LoadInt64(&m.slowTurn) != turn {
		switch waited := time.Since(start); {
		case waited > 5*time.Millisecond:
			atomic.StoreInt64(&m.slowTurn, turn)
		case waited > 100*time.Microsecond:
			time.Sleep(100 * time.Microsecond)
		default:
			runtime.Gosched()
		}
	}
}

// watchLock prints a note if the mutex stays locked for a second, which usually is a deadlock.
func (n *traceNode) watchLock() {
	var turn, checks int64
	for n.print() {
		time.Sleep(100 * time.Millisecond)
		if now := atomic.LoadInt64(&n.raft.mu.turn); now != turn {
			turn, checks = now, 0
		} else if checks++; checks == 10 && turn%2 == 1 {
			frame, _ := runtime.CallersFrames([]uintptr{atomic.LoadUintptr(&n.raft.mu.holder)}).Next()
			text := fmt.Sprintf("has held the lock for a second, since %s:%d", filepath.Base(frame.File), frame.Line)
			n.print(traceFields{"event": "note", "text": text})
		}
	}
}

func (n *traceNode) printChanges() {
	if atomic.LoadInt32(&n.isReady) == 0 {
		return
	}
	now, old := n.raft.traceState(), n.state
	now.Role = now.roleName()
	if now.Vote != nil {
		// This copies the vote, because what a pointer points to may change.
		now.Vote = n.peerNumber(reflect.ValueOf(now.Vote))
	}
	log := reflect.ValueOf(now.Log)
	if now.HasPlaceholder && log.IsValid() && log.Len() > 0 {
		log = log.Slice(1, log.Len())
		// Entries begin at index 1, so a commit index of -1 says the same as 0.
		if now.Commit == -1 {
			now.Commit = 0
		}
	}
	var events []traceFields
	if !n.hasPrinted || now.Role != old.Role || now.Term != old.Term || now.Vote != old.Vote || now.Commit != old.Commit {
		state := traceFields{"event": "state", "role": now.Role, "term": now.Term, "commit": now.Commit}
		if now.Vote != nil {
			state["vote"] = now.Vote
		}
		events = append(events, state)
	}
	hasMoved := !n.hasPrinted || now.SnapshotIndex != old.SnapshotIndex
	if hasMoved {
		n.terms = nil
		if n.hasPrinted || now.SnapshotIndex == 0 || n.hasSavedSnapshot() {
			events = append(events, traceFields{"event": "snapshot", "index": now.SnapshotIndex, "term": now.SnapshotTerm})
		}
	}
	if log.IsValid() {
		if kept := n.countKept(log); hasMoved || kept < len(n.terms) || kept < log.Len() {
			events = append(events, traceFields{"event": "log", "from": now.SnapshotIndex + kept + 1, "entries": n.replace(log, kept)})
		}
	}
	n.hasPrinted, n.state = true, now
	if len(events) > 0 {
		n.print(events...)
	}
}

func (s TraceState) roleName() string {
	switch {
	case s.IsLeader:
		return "leader"
	case s.IsCandidate:
		return "candidate"
	case s.IsFollower:
		return "follower"
	}
	return s.Role
}

// peerNumber returns the peer that a vote is for, or -1.
func (n *traceNode) peerNumber(vote reflect.Value) int64 {
	number := int64(-1)
	switch kind := vote.Kind(); {
	case kind == reflect.Ptr && vote.IsNil():
	case vote.Type() == reflect.TypeOf(&TracedEnd{}):
		number = int64(vote.Interface().(*TracedEnd).to)
	case kind == reflect.Ptr:
		return n.peerNumber(vote.Elem())
	case kind == reflect.String:
		if parsed, err := strconv.ParseInt(vote.String(), 10, 64); err == nil {
			number = parsed
		}
	case kind >= reflect.Int && kind <= reflect.Uint64:
		number = traceInt(vote)
	default:
		panic("lab_trace.go: Vote must be a peer's number or a pointer to one, but its type is " + vote.Type().String())
	}
	if number < 0 || number >= int64(len(n.raft.peers)) {
		return -1
	}
	return number
}

// hasSavedSnapshot reports whether the persister has a snapshot, or true if it cannot be found.
func (n *traceNode) hasSavedSnapshot() bool {
	field := traceField(reflect.ValueOf(n.raft), "persister")
	if !field.IsValid() {
		return true
	}
	persister, ok := traceExposed(field).Interface().(interface{ SnapshotSize() int })
	return !ok || persister.SnapshotSize() > 0
}

// countKept returns the number of leading entries whose terms are unchanged.
func (n *traceNode) countKept(log reflect.Value) int {
	if log.Len() == 0 {
		return 0
	}
	// The field is looked up once, because this loop runs at every Unlock.
	term := traceFieldIndex(reflect.Indirect(log.Index(0)).Type(), "term")
	if term < 0 {
		panic("lab_trace.go: a log entry needs a field whose name ends in Term")
	}
	kept := 0
	for kept < len(n.terms) && kept < log.Len() && traceInt(reflect.Indirect(log.Index(kept)).Field(term)) == n.terms[kept] {
		kept++
	}
	return kept
}

// replace records and returns the entries after the first kept ones.
func (n *traceNode) replace(log reflect.Value, kept int) []traceFields {
	n.terms = n.terms[:kept]
	entries := []traceFields{}
	for i := kept; i < log.Len(); i++ {
		term := traceInt(traceField(log.Index(i), "term"))
		n.terms = append(n.terms, term)
		command := traceField(log.Index(i), "command", "cmd", "data", "value", "op")
		entries = append(entries, traceFields{"term": term, "value": traceValue(command)})
	}
	return entries
}

// watchApplies replaces the channel with one that prints each message and passes it on.
func (n *traceNode) watchApplies(variable reflect.Value) {
	service := reflect.ValueOf(variable.Interface())
	tap := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, variable.Type().Elem()), 0)
	variable.Set(tap)
	// Make may have stored the channel already, as a struct literal does.
	raft := reflect.ValueOf(n.raft).Elem()
	for i := 0; i < raft.NumField(); i++ {
		if field := raft.Field(i); field.Kind() == reflect.Chan && field.Pointer() == service.Pointer() {
			traceExposed(field).Set(tap)
		}
	}
	go func() {
		for {
			message, ok := tap.Recv()
			if !ok {
				service.Close()
				return
			}
			n.raft.mu.awaitChanges()
			if valid := traceField(message, "snapshotvalid"); valid.IsValid() && valid.Bool() {
				n.print(traceFields{"event": "apply", "index": traceInt(traceField(message, "snapshotindex")), "snapshot": true})
			} else if valid := traceField(message, "commandvalid"); !valid.IsValid() || valid.Bool() {
				index := traceInt(traceField(message, "commandindex", "index"))
				n.print(traceFields{"event": "apply", "index": index, "value": traceValue(traceField(message, "command"))})
			}
			service.Send(message)
		}
	}()
}

type traceCaller interface {
	Call(method string, args interface{}, reply interface{}) bool
}

// TracedEnd replaces labrpc.ClientEnd. It prints each request and reply.
type TracedEnd struct {
	end  traceCaller
	node *traceNode
	to   int
}

// Call wraps the request, so that its ID travels with it, and sends it to TracedCall.
func (e *TracedEnd) Call(method string, args interface{}, reply interface{}) bool {
	if !traceIsOn || !strings.HasPrefix(method, "Raft.") {
		return e.end.Call(method, args, reply)
	}
	name := strings.TrimPrefix(method, "Raft.")
	// The reply's ID is one higher.
	id := atomic.AddInt64(&traceCount, 2)
	request := bytes.NewBufferString(fmt.Sprintln(id, e.node.me, name))
	traceMust(gob.NewEncoder(request).Encode(args))
	e.node.printSend(traceFields{"id": id, "to": e.to, "type": name}, args)
	var response []byte
	if !e.end.Call("Raft.TracedCall", request.Bytes(), &response) {
		return false
	}
	traceMust(gob.NewDecoder(bytes.NewReader(response)).Decode(reply))
	e.node.print(traceFields{"event": "receive", "id": id + 1})
	return true
}

// TracedCall is the RPC handler that unwraps a request and calls your handler.
func (rf *Raft) TracedCall(wrapped []byte, response *[]byte) {
	var id, from int64
	var name string
	request := bytes.NewBuffer(wrapped)
	_, err := fmt.Fscanln(request, &id, &from, &name)
	traceMust(err)
	handler := reflect.ValueOf(rf).MethodByName(name)
	if !handler.IsValid() {
		panic("lab_trace.go: Raft has no RPC handler named " + name)
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	traceMust(gob.NewDecoder(request).Decode(args.Interface()))
	rf.mu.node.print(traceFields{"event": "receive", "id": id})
	handler.Call([]reflect.Value{args.Elem(), reply})
	rf.mu.node.printSend(traceFields{"id": id + 1, "replyTo": id, "to": from, "type": name + "Reply"}, reply.Interface())
	var encoded bytes.Buffer
	traceMust(gob.NewEncoder(&encoded).Encode(reply.Interface()))
	*response = encoded.Bytes()
}

// traceNames maps the common names of a message's fields to the ones that fastraft reads.
var traceNames = map[string]string{
	"term": "term", "entries": "entries", "logs": "entries", "logentries": "entries",
	"commit": "commit", "commitindex": "commit", "committedindex": "commit",
	"prevlogindex": "prevIndex", "prevlogterm": "prevTerm", "prelogindex": "prevIndex", "prelogterm": "prevTerm",
	"lastlogindex": "lastIndex", "lastlogterm": "lastTerm", "lastincludedindex": "lastIndex", "lastincludedterm": "lastTerm",
}

// traceName returns the name that fastraft reads for a field, or "". A field may begin with the
// sender's role, as LeaderPrevLogIndex does.
func traceName(lower string) string {
	for _, role := range []string{"leader", "candidate", "follower"} {
		lower = strings.TrimPrefix(lower, role)
	}
	return traceNames[lower]
}

// printSend prints a message with its numbers and flags, and the lengths of its slices.
func (n *traceNode) printSend(event traceFields, message interface{}) {
	value := reflect.ValueOf(message)
	for value.Kind() == reflect.Ptr {
		value = value.Elem()
	}
	for i := 0; value.Kind() == reflect.Struct && i < value.NumField(); i++ {
		name, field := value.Type().Field(i).Name, value.Field(i)
		switch lower := strings.ToLower(name); {
		case value.Type().Field(i).PkgPath != "":
			// An RPC does not carry unexported fields.
			continue
		case traceName(lower) != "" && event[traceName(lower)] == nil:
			name = traceName(lower)
		case lower == "ok" && field.Kind() == reflect.Bool && !traceField(value, "success", "granted").IsValid():
			name = "success"
			if event["type"] == "RequestVoteReply" {
				name = "granted"
			}
		case event[lower] != nil || lower == "node" || lower == "event" || lower == "time" || lower == "index":
			name = "rpc" + name
		}
		switch {
		case field.Kind() == reflect.Bool:
			event[name] = field.Bool()
		case field.Kind() == reflect.Slice && field.Type().Elem().Kind() == reflect.Uint8:
			// The length of encoded entries is not their number.
			event[name+"Bytes"] = field.Len()
		case field.Kind() == reflect.Slice:
			event[name] = field.Len()
		case field.Kind() >= reflect.Int && field.Kind() <= reflect.Uint64:
			event[name] = traceInt(field)
		}
	}
	event["event"] = "send"
	n.raft.mu.awaitChanges()
	n.print(event)
}

// traceFieldIndex finds a field by its name in lower case or, failing that, by the end of its name.
func traceFieldIndex(kind reflect.Type, name string) int {
	found := -1
	for i := 0; kind.Kind() == reflect.Struct && i < kind.NumField(); i++ {
		lower := strings.ToLower(kind.Field(i).Name)
		if lower == name {
			return i
		}
		if found < 0 && len(name) > 3 && strings.HasSuffix(lower, name) && !strings.HasPrefix(lower, "snapshot") {
			found = i
		}
	}
	return found
}

// traceField returns the first of the named fields that the struct has, or the zero Value.
func traceField(value reflect.Value, names ...string) reflect.Value {
	value = reflect.Indirect(value)
	for _, name := range names {
		if i := traceFieldIndex(value.Type(), name); i >= 0 {
			return value.Field(i)
		}
	}
	return reflect.Value{}
}

// traceExposed gives access to an unexported field, which reflection allows only through its address.
func traceExposed(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}

func traceInt(value reflect.Value) int64 {
	if value.Kind() >= reflect.Uint && value.Kind() <= reflect.Uint64 {
		return int64(value.Uint())
	}
	return value.Int()
}

// traceValue returns a short text that is equal for equal commands on every node.
func traceValue(command reflect.Value) interface{} {
	if !command.IsValid() || !command.CanInterface() || command.Interface() == nil {
		return nil
	}
	text := fmt.Sprint(reflect.Indirect(reflect.ValueOf(command.Interface())))
	if strings.Contains(text, "0x") {
		// Pointers differ between nodes, so print what they point to.
		if encoded, err := json.Marshal(command.Interface()); err == nil {
			text = string(encoded)
		}
	}
	if len(text) <= 60 {
		return text
	}
	hash := fnv.New64a()
	hash.Write([]byte(text))
	return fmt.Sprintf("%.30s…%x", text, hash.Sum64())
}

func traceMust(err error) {
	if err != nil {
		panic(fmt.Sprint("lab_trace.go: ", err))
	}
}
