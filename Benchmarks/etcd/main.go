// Benchmarks etcd/raft and `fastraft-bench core` alternately, one parameter combination (cell) at a time, and prints the ratios.
//
//	compare-with-etcd PATH/OF/own-storage [PART OF A CELL'S NAME, SUCH AS "n=3 window=1 "]
package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
)

type cell struct {
	nodes, window, batch, bytes int
	at                          string
	payload                     []byte
}

func (c cell) name() string {
	return fmt.Sprintf("n=%d window=%d batch=%d bytes=%d at=%s", c.nodes, c.window, c.batch, c.bytes, c.at)
}

// entries returns the number of entries to commit, matching `CoreCell`.
func (c cell) entries() int {
	count := 20_000
	if c.batch > 1 {
		count = 60_000
	}
	return max(c.window*4, count/c.nodes*3) / c.batch * c.batch
}

// cost returns the CPU time per entry in nanoseconds. As in `fastraft-bench`, it is the minimum of three runs.
func (c cell) cost() float64 {
	least := 0.0
	for run := 0; run < 4; run++ {
		d := newDriver(c.nodes)
		before := processorTime()
		d.commit(c)
		spent := float64(processorTime()-before) / float64(c.entries())
		// The first run is a warm-up.
		if run == 1 || run > 1 && spent < least {
			least = spent
		}
	}
	return least
}

// ours returns own-storage's result for the same parameters, using the storage defined outside the library's module.
func (c cell) ours(program, track string) float64 {
	output, err := exec.Command(program, c.name()+" track="+track).Output()
	check(err)
	lines := strings.Split(strings.TrimSpace(string(output)), "\n")
	fields := strings.Fields(lines[len(lines)-1])
	var nanoseconds float64
	_, err = fmt.Sscan(fields[len(fields)-2], &nanoseconds)
	check(err)
	return nanoseconds
}

func main() {
	if len(os.Args) != 2 && len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: compare-with-etcd PATH/OF/fastraft-bench [PART OF A CELL'S NAME]")
		os.Exit(2)
	}
	wanted := strings.Join(os.Args[2:], "")
	// Otherwise the CPU time would include the garbage collector's idle workers, which run on any spare processor.
	runtime.GOMAXPROCS(1)
	fmt.Printf("%-50s %10s %10s %8s %10s %8s\n", "CPU time per entry, in ns", "etcd", "classic", "x etcd", "fast", "x etcd")
	for _, nodes := range []int{3, 5, 7} {
		for _, size := range [][2]int{{1, 1}, {64, 1}, {64, 64}, {1024, 1}, {1024, 64}} {
			for _, bytes := range []int{16, 256} {
				for _, at := range []string{"leader", "follower"} {
					c := cell{nodes: nodes, window: size[0], batch: size[1], bytes: bytes, at: at, payload: make([]byte, bytes)}
					c.payload[0] = 7
					if !strings.Contains(c.name(), wanted) {
						continue
					}
					etcd, classic, fast := c.cost(), c.ours(os.Args[1], "classic"), c.ours(os.Args[1], "fast")
					fmt.Printf("%-50s %10.0f %10.0f %8.2f %10.0f %8.2f\n", c.name(), etcd, classic, classic/etcd, fast, fast/etcd)
				}
			}
		}
	}
}

func processorTime() int64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return usage.Utime.Nano() + usage.Stime.Nano()
}

func max(a, b int) int {
	if a > b {
		return a
	}
	return b
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
