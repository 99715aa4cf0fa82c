package ordinal

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	pb "example.com/ordinal/internal/storepb"
)

const keyBytesMax = 4096

// A candidacy has the rows that one campaign writes. They are the same in all clients, so their candidates compete.
//
// The value of the election's key need not be unique, so a second row, the mark, has one that is. All candidates use the
// same mark, so a winner voids the guards of a leader whose key was deleted.
type candidacy struct {
	lease         LeaseID
	key, mark     string
	value, unique []byte
}

func newCandidacy(key string, value []byte, lease LeaseID, nonce uint64) candidacy {
	hash := sha256.Sum256([]byte(key))
	// The store checks the access to a mark by the election's key in it. The hash tells truncated keys apart.
	mark := fmt.Sprintf("ordinal/campaign/%016x/%s", binary.LittleEndian.Uint64(hash[:]), key)
	return candidacy{
		lease: lease, key: key, mark: mark[:min(len(mark), keyBytesMax)],
		value: copyOf(value), unique: fmt.Appendf(nil, "lease %d, lock %016x", lease, nonce),
	}
}

func (c candidacy) keys() []string { return []string{c.key, c.mark} }

func (c candidacy) acquisition() *Txn {
	tx := new(Txn)
	tx.RequireAbsent(c.key)
	tx.Put(c.key, c.value, WithLease(c.lease))
	tx.Put(c.mark, c.unique, WithLease(c.lease))
	return tx
}

func (c candidacy) guard(w *Writes) {
	w.RequireLease(c.lease)
	w.RequireValue(c.key, c.value)
	w.RequireValue(c.mark, c.unique)
}

func (c candidacy) resignation() *Txn {
	tx := new(Txn)
	c.guard(&tx.Writes)
	tx.Delete(c.key)
	tx.Delete(c.mark)
	return tx
}

// intact returns the keys whose rows are still those of the win at token. A later leader may have the same value.
func (c candidacy) intact(rows map[string]*pb.Row, token OrderID) (keys []string) {
	if row := rows[c.key]; hasValue(row, c.value) && OrderID(cmp.Or(row.GetCreatedAt(), row.GetModifiedAt())) == token {
		keys = append(keys, c.key)
	}
	if hasValue(rows[c.mark], c.unique) {
		keys = append(keys, c.mark)
	}
	return keys
}

func hasValue(row *pb.Row, value []byte) bool {
	return row != nil && row.GetCounter() == nil && bytes.Equal(row.GetValue(), value)
}
