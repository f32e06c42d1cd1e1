package rpc

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
	"github.com/grantd/grantd/wire/rpcpb"
)

// forward has another node answer a service, if this node is set aside or its clock is wrong. done is false if
// this node has to answer.
func (s *Server) forward(ctx context.Context, service string, req *rpcpb.Request) (m *rpcpb.Response, done bool, err error) {
	if s.cfg.ForwardTo == nil || req.GetLedShards() != nil {
		return nil, false, nil
	}
	for _, node := range s.cfg.ForwardTo() {
		forwarded := &rpcpb.ForwardedRequest{Service: service, Request: req}
		m, err := s.cfg.Peers.send(ctx, node, &rpcpb.Request{Kind: &rpcpb.Request_Forwarded{Forwarded: forwarded}})
		switch {
		case errors.Is(err, exchange.ErrNotSent), m.GetError().GetCode() == rpcpb.Code_CODE_UNAVAILABLE:
		case err != nil:
			return nil, true, errForwardedLost
		default:
			return &rpcpb.Response{Kind: m.GetKind()}, true, nil
		}
	}
	return nil, false, nil
}

var errForwardedLost = &model.Unavailable{
	Err: model.ErrUnknownOutcome, Reason: "the node that was to answer in place of this one did not answer", RetryAfter: time.Second,
}
