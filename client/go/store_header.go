package ordinal

import (
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

const storeHeaderName = "ordinal-store"

// A storeHeader names the client's store in one call, and lets no reply of another store through.
type storeHeader struct {
	identity *identity
	address  string
	meant    storeID
}

func (i *identity) header(address string) storeHeader { return storeHeader{i, address, i.current()} }

// check returns an error if the reply with these headers is not from the client's store.
func (h storeHeader) check(headers metadata.MD) error {
	if err := h.checkGeneration(); err != nil {
		return err
	}
	if problem := h.identity.heard(h.address, namedStore(headers)); problem != "" {
		return status.Error(codes.Unavailable, problem)
	}
	return nil
}

func (h storeHeader) checkGeneration() error {
	if h.identity.current().generation != h.meant.generation {
		return status.Error(codes.Unavailable, "the store was replaced")
	}
	return nil
}

// checkError returns the error of a call without a reply, or a better one if it is from another store.
func (h storeHeader) checkError(err error, trailers metadata.MD) error {
	reported, named := status.Convert(err).Proto(), namedStore(trailers)
	// Every error of a replica has details. Those of a connection or a proxy have none.
	if named == "" && len(reported.GetDetails()) == 0 {
		h.identity.missed(h.address)
		return err
	}
	problem := h.identity.heard(h.address, named)
	if problem == "" {
		return err
	}
	if h.meant.cluster == "" { // Only a call that named its store was refused. Any other has another store's details.
		return status.Error(codes.Unavailable, problem)
	}
	reported.Message = problem
	return status.ErrorProto(reported)
}

func namedStore(headers metadata.MD) string {
	if named := headers.Get(storeHeaderName); len(named) > 0 {
		return named[0]
	}
	return ""
}
