// Checks a published log with Go's own packages for notes and tiles, which share no code with ours.
//
// Usage: check-log KEY DIRECTORY OLDER_CHECKPOINT PROOF
package main

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

type directory string

func (d directory) Height() int                     { return 8 }
func (d directory) SaveTiles([]tlog.Tile, [][]byte) {}

// Go's paths name the height of a tile, and call the entries "data". Those of C2SP do not.
func (d directory) ReadTiles(tiles []tlog.Tile) (contents [][]byte, err error) {
	for _, tile := range tiles {
		path := strings.NewReplacer("tile/8/data", "tile/entries", "tile/8", "tile").Replace(tile.Path())
		contents = append(contents, must(os.ReadFile(filepath.Join(string(d), path))))
	}
	return contents, nil
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func open(checkpoint []byte) tlog.Tree {
	opened := must(note.Open(checkpoint, note.VerifierList(must(note.NewVerifier(os.Args[1])))))
	lines := strings.Split(opened.Text, "\n")
	return tlog.Tree{N: must(strconv.ParseInt(lines[1], 10, 64)), Hash: must(tlog.ParseHash(lines[2]))}
}

func main() {
	log := directory(os.Args[2])
	tree := open(must(os.ReadFile(filepath.Join(os.Args[2], "checkpoint"))))
	hashes := tlog.TileHashReader(tree, log)

	var entries [][]byte
	for index := int64(0); index < tree.N; index++ {
		tile := tlog.Tile{H: 8, L: -1, N: index / 256, W: 256}
		if tile.N == tree.N/256 {
			tile.W = int(tree.N % 256)
		}
		entry := must(log.ReadTiles([]tlog.Tile{tile}))[0][index%256*34:][:34]
		if !bytes.HasPrefix(entry, []byte{0, 32}) {
			check(fmt.Errorf("entry %d has the wrong length", index))
		}
		entries = append(entries, entry[2:])
		path := must(tlog.ProveRecord(tree.N, index, hashes))
		check(tlog.CheckRecord(path, tree.N, tree.Hash, index, tlog.RecordHash(entry[2:])))
	}

	older := open(must(os.ReadFile(os.Args[3])))
	check(tlog.CheckTree(must(tlog.ProveTree(tree.N, older.N, hashes)), tree.N, tree.Hash, older.N, older.Hash))

	head, checkpoint, _ := strings.Cut(string(must(os.ReadFile(os.Args[4]))), "\n\n")
	lines := strings.Split(head, "\n")
	index := must(strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64))
	var path tlog.RecordProof
	for _, line := range lines[3:] {
		path = append(path, must(tlog.ParseHash(line)))
	}
	proven := open([]byte(checkpoint))
	check(tlog.CheckRecord(path, proven.N, proven.Hash, index, tlog.RecordHash(entries[index])))
	fmt.Println(older.N, tree.N, base64.StdEncoding.EncodeToString(entries[index]))
}
